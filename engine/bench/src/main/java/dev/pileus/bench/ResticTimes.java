package dev.pileus.bench;

import static dev.pileus.bench.BackupTimes.MEGABYTE;

import dev.pileus.base.Subprocess;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.DebianTarball;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.StockHome;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/// Measures two nights of `pileus backup run` into restic beside a loop of `incus export` into
/// `restic backup --stdin`, with stopped Debian containers on one member of Incus.
///
/// @param home holds the stores and the clients' configurations
record ResticTimes(RealCluster cluster, Path home, List<String> names, PrintWriter out) {
    private static final String EXPORT =
            "set -o pipefail; \"$0\" export $1 - -q --compression none | restic backup -q --stdin --stdin-filename $1.tar";

    /// The duration of a backup, and the growth of its store.
    private record Cost(double seconds, double megabytes) {}

    static void run(int instances, List<Integer> megabytes, PrintWriter out) {
        if (!Files.isReadable(DebianTarball.PATH)
                || Subprocess.find("restic", System.getenv("PATH")).isEmpty()) {
            out.println("restic is left out: install it, and run .ci/install-debian-image");
            return;
        }
        var names = IntStream.range(0, instances).mapToObj(index -> "c" + index).toList();
        try (var cluster = IncusCluster.start(ClusterOptions.size(1))) {
            cluster.client("image", "import", DebianTarball.PATH.toString(), "--alias", "debian");
            names.forEach(name -> cluster.client("init", "debian", name));
            // Pileus would also back up the imported images, which the loop does not.
            cluster.client("image", "delete", "debian", RealCluster.IMAGE);
            var home = Files.createDirectory(cluster.root().resolve("bench"));
            new ResticTimes(cluster, home, names, out).measure(megabytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void measure(List<Integer> megabytes) throws IOException {
        out.println(
                Command.of("sh", "-c", "restic version && restic init -q >/dev/null")
                        .in(variables("empty"))
                        .output());
        create("ours");
        create("loop");
        night("first");
        change();
        var second = night("second");
        Files.createDirectory(home.resolve("backups"));
        var folder = cost("backups", () -> BackupTimes.backUp(home, target()));
        out.printf(
                Locale.ROOT,
                "second night  folder %5.1f s %6.1f MB  pileus into restic stores %.3f of that%n",
                folder.seconds(),
                folder.megabytes(),
                second.megabytes() / folder.megabytes());
        for (int size : megabytes) {
            memory(size);
        }
    }

    /// Copies the empty repository, so that all have the same chunker and the same cost of the key.
    private void create(String repository) {
        Command.of("cp", "-a", home + "/empty", home + "/" + repository).output();
    }

    private Cost night(String title) {
        var loop = cost("loop", () -> names.forEach(this::export));
        var ours = cost("ours", () -> backUp("ours"));
        out.printf(
                Locale.ROOT,
                "%-6s night  loop   %5.1f s %6.1f MB  pileus %5.1f s %6.1f MB  ratios %.2f (time) %.2f (bytes)%n",
                title,
                loop.seconds(),
                loop.megabytes(),
                ours.seconds(),
                ours.megabytes(),
                ours.seconds() / loop.seconds(),
                ours.megabytes() / loop.megabytes());
        return ours;
    }

    /// Gives each container a new random megabyte, and a line more in two files.
    private void change() throws IOException {
        var random = new SplittableRandom(1);
        var noise = new byte[MEGABYTE];
        for (var name : names) {
            random.nextBytes(noise);
            Files.write(root(name).resolve("srv/upload"), noise);
            for (var file : List.of("var/log/dpkg.log", "etc/motd")) {
                Files.writeString(root(name).resolve(file), name + "\n", StandardOpenOption.APPEND);
            }
        }
    }

    private void memory(int megabytes) throws IOException {
        var name = names.getFirst();
        long missing = megabytes - Files.size(DebianTarball.PATH) / MEGABYTE;
        BackupTimes.fill(root(name).resolve("data"), missing, new SplittableRandom(2));
        var repository = "memory-" + megabytes;
        create(repository);
        out.printf(
                Locale.ROOT,
                "%5d MB into restic  peak memory %.0f MB%n",
                megabytes,
                backUp(repository, name));
    }

    private void export(String name) {
        var incus = new StockHome(home, cluster.member("m1").stateDir()).incus();
        var variables = new HashMap<>(incus.environment());
        variables.putAll(variables("loop"));
        Command.of("bash", "-c", EXPORT, incus.words().getFirst(), name)
                .in(variables)
                .within(BackupTimes.LIMIT)
                .output();
    }

    private double backUp(String repository, String... instances) {
        var variables = new HashMap<>(System.getenv());
        variables.keySet().removeIf(name -> name.startsWith("RESTIC_"));
        variables.putAll(variables(repository));
        return BackupTimes.backUp(
                home, target(), "restic:" + home.resolve(repository), variables, instances);
    }

    private Map<String, String> variables(String repository) {
        return Map.of(
                "PATH",
                System.getenv("PATH"),
                "RESTIC_PASSWORD",
                "only-for-the-benchmark",
                "RESTIC_REPOSITORY",
                home + "/" + repository,
                "RESTIC_CACHE_DIR",
                home + "/cache-" + repository);
    }

    private Cost cost(String store, Runnable backup) {
        long before = bytes(store);
        Command.of("sync", "-f", home.toString()).output();
        long began = System.nanoTime();
        backup.run();
        double seconds = (System.nanoTime() - began) / 1e9;
        return new Cost(seconds, (double) (bytes(store) - before) / MEGABYTE);
    }

    private long bytes(String store) {
        var sizes = Command.of("find", home + "/" + store, "-type", "f", "-printf", "%s\\n");
        return sizes.output().lines().mapToLong(Long::parseLong).sum();
    }

    private Path root(String name) {
        return cluster.member("m1").stateDir().resolve("containers/" + name + "/rootfs");
    }

    private String target() {
        return "unix:" + cluster.socket("m1");
    }
}
