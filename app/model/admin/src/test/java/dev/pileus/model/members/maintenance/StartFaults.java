package dev.pileus.model.members.maintenance;

import static org.awaitility.Awaitility.await;

import dev.pileus.testkit.Command;
import dev.pileus.testkit.RealCluster;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/// Provokes, on a real Incus cluster in namespaces, the faults for which a member refuses an
/// instance. Each member gets a small pool of its own, and a host interface as the parent of a
/// network.
final class StartFaults {
    /// The instance that meets the faults. It sorts among the others, so that some follow it.
    static final String PROBE = "c3-probe";

    private static final String POOL = "small";
    private static final String NETWORK = "lan";
    private static final String LINK = "uplink0";
    private static final String ADDRESS = "10.77.0.250";

    private final RealCluster cluster;
    private final Deque<Runnable> repairs = new ArrayDeque<>();

    enum Fault {
        MISSING_VOLUME,
        FULL_POOL,
        UNAVAILABLE_POOL,
        MISSING_PARENT,
        UNAVAILABLE_NETWORK,
        REFUSED_SETTING,
        STORED_BACKUP,
        /// Needs the bridge of [BridgedGuests].
        TAKEN_ADDRESS;

        boolean restartsDaemon() {
            return this == UNAVAILABLE_POOL || this == UNAVAILABLE_NETWORK;
        }
    }

    StartFaults(RealCluster cluster) {
        this.cluster = cluster;
    }

    /// Creates the pool and the network, for which all members must be online.
    void prepare() {
        for (var member : cluster.members()) {
            var name = member.name();
            host("mkdir", disk(name));
            host("mount", "-t", "tmpfs", "-o", "size=32m", "tmpfs", disk(name));
            host("mkdir", disk(name) + "/pool");
            addLink(name);
            cluster.client(
                    "storage",
                    "create",
                    POOL,
                    "dir",
                    "source=" + disk(name) + "/pool",
                    "--target",
                    name);
            cluster.client(
                    "network",
                    "create",
                    NETWORK,
                    "--type=macvlan",
                    "parent=" + LINK,
                    "--target",
                    name);
        }
        cluster.client("storage", "create", POOL, "dir");
        cluster.client("network", "create", NETWORK, "--type=macvlan");
    }

    /// Launches the probe, which can run on all the given members until the fault is injected.
    void launch(Fault fault, String member, List<String> members) {
        if (fault == Fault.TAKEN_ADDRESS) {
            cluster.launch(PROBE, member, BridgedGuests.withAddress(ADDRESS));
            return;
        }
        cluster.launch(PROBE, member, "-s", POOL, "-n", NETWORK, "-c", "cluster.evacuate=migrate");
        if (fault == Fault.MISSING_VOLUME) {
            // The volume of a profile does not go with its instances.
            members.forEach(one -> volume("create", one));
            cluster.client("profile", "create", PROBE);
            attach();
            cluster.client("profile", "add", PROBE, PROBE);
            repairs.push(() -> members.forEach(one -> volume("delete", one)));
            repairs.push(() -> cluster.client("profile", "delete", PROBE));
        }
    }

    /// Injects the fault on a member that does not hold the probe.
    void inject(Fault fault, String member) {
        var disk = disk(member);
        switch (fault) {
            case MISSING_VOLUME -> {
                cluster.client("profile", "device", "remove", PROBE, "data");
                volume("delete", member);
                attach();
                repairs.push(() -> volume("create", member));
            }
            case FULL_POOL -> {
                host("fallocate", "-l", "31500K", disk + "/ballast");
                repairs.push(() -> host("rm", disk + "/ballast"));
            }
            case UNAVAILABLE_POOL -> {
                restart(member, () -> host("mv", disk + "/pool", disk + "/away"));
                repairs.push(
                        () -> restart(member, () -> host("mv", disk + "/away", disk + "/pool")));
            }
            case MISSING_PARENT -> {
                deleteLink(member);
                repairs.push(() -> addLink(member));
            }
            case UNAVAILABLE_NETWORK -> {
                deleteLink(member);
                restart(member, () -> {});
                repairs.push(() -> restart(member, () -> {}));
                repairs.push(() -> addLink(member));
            }
            case TAKEN_ADDRESS -> {
                var twin = "twin-" + member;
                cluster.launch(twin, member, BridgedGuests.withAddress(ADDRESS));
                if (member.hashCode() % 2 == 0) {
                    cluster.client("stop", "--force", twin);
                }
                repairs.push(() -> cluster.client("delete", "--force", twin));
            }
            case STORED_BACKUP ->
                    cluster.client(
                            "query",
                            "--wait",
                            "-X",
                            "POST",
                            "-d",
                            "{}",
                            "/1.0/instances/" + PROBE + "/backups");
            case REFUSED_SETTING ->
                    cluster.client("config", "set", PROBE, "image.requirements.nesting=true");
        }
    }

    /// Deletes the probe, and takes back all faults.
    void repair() {
        await().atMost(Duration.ofMinutes(2))
                .pollDelay(Duration.ZERO)
                .ignoreExceptions()
                .untilAsserted(() -> cluster.client("delete", "--force", PROBE));
        while (!repairs.isEmpty()) {
            repairs.pop().run();
        }
    }

    private void restart(String member, Runnable meanwhile) {
        cluster.stopDaemon(member);
        meanwhile.run();
        cluster.startDaemon(member);
    }

    private void attach() {
        cluster.client(
                "profile",
                "device",
                "add",
                PROBE,
                "data",
                "disk",
                "pool=default",
                "source=data",
                "path=/data");
    }

    private void volume(String verb, String member) {
        cluster.client("storage", "volume", verb, "default", "data", "--target", member);
    }

    private String disk(String member) {
        return cluster.root().resolve("disk-" + member).toString();
    }

    private void addLink(String member) {
        ip(member, "link add " + LINK + " up type bridge");
    }

    private void deleteLink(String member) {
        ip(member, "link delete " + LINK);
    }

    /// Runs `ip` in the network namespace of a member whose daemon runs.
    private void ip(String member, String command) {
        var pid = Long.toString(cluster.member(member).pid());
        Command.of("nsenter", "--target", pid, "--net", "ip", "-batch", "-")
                .reading(command + "\n")
                .output();
    }

    private static void host(String... words) {
        Command.of(words).output();
    }
}
