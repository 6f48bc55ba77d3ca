package dev.pileus.bench;

import dev.pileus.bench.Contender.MeasuredProduct;
import dev.pileus.testkit.DebianTarball;
import dev.pileus.testkit.RealCluster;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/// Measures the downtime and the duration of an evacuation and a restore by `pileus apply`, beside
/// those by the stock client. Only one product runs at a time.
record EvacuationDowntime(Results results, int rounds, PrintWriter out) {
    static final String OURS = "pileus apply";
    static final String STOCK = "stock client";

    private static final String BTRFS = "fast";
    private static final String DIR = "default";
    private static final String DEBIAN = "debian";
    private static final String MEMBER = "m2";

    /// What runs on the member.
    ///
    /// @param megabytes the data of each container
    /// @param inVolume whether they are in a local volume, which the stock client does not move
    private record Load(
            String title, String image, String pool, int count, int megabytes, boolean inVolume) {}

    void run(List<MeasuredProduct> products, List<Integer> megabytes) {
        for (var product : products) {
            try (var contender = Contender.start(product, 2)) {
                for (var load : prepare(contender.cluster(), megabytes)) {
                    measure(contender, load);
                }
            } catch (IllegalStateException missing) {
                out.printf("%s is left out: %s%n", product.title(), missing.getMessage());
            }
        }
    }

    private List<Load> prepare(RealCluster cluster, List<Integer> megabytes) {
        int least = megabytes.stream().min(Integer::compare).orElseThrow();
        int most = megabytes.stream().max(Integer::compare).orElseThrow();
        var size = "size=%dMiB".formatted(4096 + 4 * most);
        for (var member : cluster.members()) {
            cluster.client("storage", "create", BTRFS, "btrfs", size, "--target", member.name());
        }
        cluster.client("storage", "create", BTRFS, "btrfs");
        var busybox = RealCluster.IMAGE;
        var loads = new ArrayList<Load>();
        megabytes.forEach(
                data -> loads.add(new Load(data + " MB on btrfs", busybox, BTRFS, 1, data, false)));
        loads.add(new Load(most + " MB in a volume", busybox, BTRFS, 1, most, true));
        loads.add(new Load("ten small containers", busybox, BTRFS, 10, 0, false));
        loads.add(new Load(least + " MB on dir", busybox, DIR, 1, least, false));
        if (Files.isReadable(DebianTarball.PATH)) {
            cluster.client("image", "import", DebianTarball.PATH.toString(), "--alias", DEBIAN);
            loads.add(new Load("Debian on dir", DEBIAN, DIR, 1, 0, false));
        } else {
            out.println("Debian is left out: run .ci/install-debian-image");
        }
        return loads;
    }

    /// Our client goes first, since the stock client's copy of `dir` splits hard links.
    private void measure(Contender contender, Load load) {
        var cluster = contender.cluster();
        var guests =
                IntStream.range(0, load.count())
                        .mapToObj(number -> new WritingGuest(cluster, "writer-" + number))
                        .toList();
        for (var guest : guests) {
            guest.create(load.image(), load.pool(), MEMBER);
            if (load.inVolume()) {
                guest.attachVolume(load.pool(), MEMBER);
            }
            guest.startWith(load.megabytes());
        }
        for (var client : load.inVolume() ? List.of(OURS) : List.of(OURS, STOCK)) {
            for (int round = 0; round < rounds; round++) {
                for (var verb : List.of("evacuate", "restore")) {
                    var row = "%s, %s, %s".formatted(contender.title(), load.title(), verb);
                    var took = client.equals(OURS) ? apply(contender, verb) : stock(cluster, verb);
                    var down =
                            guests.stream()
                                    .map(WritingGuest::lastDowntime)
                                    .max(Duration::compareTo)
                                    .orElseThrow();
                    results.add(row + ": down", client, down);
                    results.add(row + ": in all", client, took);
                    out.printf(
                            Locale.ROOT,
                            "%s, %s: down %d ms of %d ms%n",
                            row,
                            client,
                            down.toMillis(),
                            took.toMillis());
                }
            }
        }
        guests.forEach(guest -> cluster.client("delete", "--force", guest.name()));
        if (load.inVolume()) {
            guests.forEach(guest ->
                    cluster.client(
                            "storage",
                            "volume",
                            "delete",
                            load.pool(),
                            guest.name(),
                            "--target",
                            MEMBER));
        }
    }

    private static Duration apply(Contender contender, String verb) {
        var file =
                contender
                        .cluster()
                        .root()
                        .resolve("plan-" + System.nanoTime() + ".yaml")
                        .toString();
        contender.pileus("plan", verb, MEMBER, "-o", file);
        return BenchMain.Rounds.time(() -> contender.pileus("apply", file, "--yes", "--again"));
    }

    private static Duration stock(RealCluster cluster, String verb) {
        return BenchMain.Rounds.time(() -> cluster.client("cluster", verb, MEMBER, "--force"));
    }
}
