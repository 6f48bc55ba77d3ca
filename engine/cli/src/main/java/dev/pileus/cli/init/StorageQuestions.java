package dev.pileus.cli.init;

import dev.pileus.cli.base.Dialogue;
import dev.pileus.cli.init.Interview.InitEnvironment;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Asks the questions of interactive `init` about storage pools, and offers the drivers that work
/// on the host.
final class StorageQuestions {
    private static final String SOURCE = "source";

    private final Dialogue dialogue;
    private final InitEnvironment host;

    StorageQuestions(Dialogue dialogue, InitEnvironment host) {
        this.dialogue = dialogue;
        this.host = host;
    }

    /// Asks for the only pool of a server that is not clustered.
    Optional<Preseed.PoolSeed> askStandalone() {
        if (!dialogue.confirm("Do you want to configure a new storage pool?", true)) {
            return Optional.empty();
        }
        var name =
                dialogue.ask("Name of the new storage pool", "default", Interview::requireNonEmpty);
        var drivers =
                Stream.concat(
                        host.storageDrivers(false).stream(), host.storageDrivers(true).stream());
        return Optional.of(ask(name, drivers.filter(StorageQuestions::holdsInstances).toList()));
    }

    /// Asks for the pools `local` and `remote` of a new cluster.
    List<Preseed.PoolSeed> askClustered() {
        var pools = new ArrayList<Preseed.PoolSeed>();
        if (dialogue.confirm("Do you want to configure a new local storage pool?", true)) {
            pools.add(ask("local", host.storageDrivers(false)));
        }
        if (!host.storageDrivers(true).isEmpty()
                && dialogue.confirm("Do you want to configure a new remote storage pool?", false)) {
            pools.add(ask("remote", host.storageDrivers(true)));
        }
        return pools;
    }

    /// Returns whether a driver's pools can hold root disks.
    static boolean holdsInstances(String driver) {
        return !driver.equals("cephfs");
    }

    private Preseed.PoolSeed ask(String name, List<String> drivers) {
        var driver = askDriver(drivers.stream().sorted().toList());
        var keys =
                switch (driver) {
                    case "dir" -> askDirectory(name);
                    case "ceph" -> askCeph();
                    case "cephfs" ->
                            Map.of(
                                    SOURCE,
                                    askRequired("Name of the existing CEPHFS pool or dataset"));
                    default -> askLocal(driver);
                };
        return new Preseed.PoolSeed(name, driver, "", keys);
    }

    private String askDriver(List<String> drivers) {
        if (drivers.size() == 1) {
            return drivers.getFirst();
        }
        var usual =
                Stream.of("btrfs", "dir")
                        .filter(drivers::contains)
                        .findFirst()
                        .orElse(drivers.getFirst());
        return dialogue.ask(
                "Name of the storage backend to use (%s)".formatted(String.join(", ", drivers)),
                usual,
                answer ->
                        drivers.contains(answer)
                                ? Optional.empty()
                                : Optional.of("Choose one of: " + String.join(", ", drivers)));
    }

    private Map<String, String> askDirectory(String name) {
        var usual = host.poolDirectory() + "/" + name;
        var place =
                dialogue.ask(
                        "Where should this storage pool store its data?",
                        usual,
                        Interview::requireNonEmpty);
        return place.equals(usual) ? Map.of() : Map.of(SOURCE, place);
    }

    private Map<String, String> askLocal(String driver) {
        var title = driver.toUpperCase(Locale.ROOT);
        if (!dialogue.confirm("Create a new %s pool?".formatted(title), true)) {
            return Map.of(
                    SOURCE,
                    askRequired("Name of the existing %s pool or dataset".formatted(title)));
        }
        if (dialogue.confirm(
                "Would you like to use an existing empty block device (e.g. a disk or partition)?",
                false)) {
            return Map.of(SOURCE, askRequired("Path to the existing block device"));
        }
        var size =
                dialogue.ask(
                        "Size in GiB of the new loop device (1GiB minimum)",
                        host.usualLoopSize() + "GiB",
                        answer ->
                                answer.matches("[1-9]\\d{0,6}(GiB)?")
                                        ? Optional.empty()
                                        : Optional.of("Not a whole number of GiB: " + answer));
        return Map.of("size", size.endsWith("GiB") ? size : size + "GiB");
    }

    private Map<String, String> askCeph() {
        var creates = dialogue.confirm("Create a new CEPH pool?", true);
        var keys = new TreeMap<String, String>();
        keys.put(
                "ceph.cluster_name",
                dialogue.ask(
                        "Name of the existing CEPH cluster", "ceph", Interview::requireNonEmpty));
        keys.put(
                "ceph.osd.pool_name",
                dialogue.ask(
                        creates
                                ? "Name of the OSD storage pool"
                                : "Name of the existing OSD storage pool",
                        "pileus",
                        Interview::requireNonEmpty));
        if (creates) {
            keys.put(
                    "ceph.osd.pg_num",
                    dialogue.ask(
                            "Number of placement groups",
                            "32",
                            answer ->
                                    answer.matches("[1-9]\\d{0,4}")
                                            ? Optional.empty()
                                            : Optional.of("Not a positive number: " + answer)));
        }
        return keys;
    }

    private String askRequired(String question) {
        var answer = dialogue.ask(question);
        while (answer.isEmpty()) {
            dialogue.complain("An answer is needed");
            answer = dialogue.ask(question);
        }
        return answer;
    }
}
