package dev.pileus.model.actions;

import static org.awaitility.Awaitility.await;

import dev.pileus.testkit.Command;
import dev.pileus.testkit.RealCluster;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Provokes, on a real Incus cluster, the faults for which a member refuses an instance. Each
/// member gets a small pool of its own, and a host interface as the parent of a network.
final class StartFaults implements AutoCloseable {
    /// The instance that meets the faults. It sorts among the others, so that some follow it.
    static final String PROBE = "c3-probe";

    private static final String POOL = "small";
    private static final String NETWORK = "lan";

    private final RealCluster cluster;
    private final Set<String> links = new HashSet<>();
    private final Deque<Runnable> repairs = new ArrayDeque<>();

    enum Fault {
        MISSING_VOLUME,
        FULL_POOL,
        UNAVAILABLE_POOL,
        MISSING_PARENT,
        UNAVAILABLE_NETWORK,
        REFUSED_SETTING,
        STORED_BACKUP;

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
                    "parent=" + link(name),
                    "--target",
                    name);
        }
        cluster.client("storage", "create", POOL, "dir");
        cluster.client("network", "create", NETWORK, "--type=macvlan");
    }

    /// Launches the probe, which can run on all the given members until the fault is injected.
    void launch(Fault fault, String member, List<String> members) {
        cluster.launch(PROBE, member, "-s", POOL, "-n", NETWORK, "-c", "cluster.evacuate=migrate");
        if (fault == Fault.MISSING_VOLUME) {
            members.forEach(one -> volume("create", one));
            attach();
            repairs.push(() -> members.forEach(one -> volume("delete", one)));
        }
    }

    /// Injects the fault on a member that does not hold the probe.
    void inject(Fault fault, String member) {
        var disk = disk(member);
        switch (fault) {
            case MISSING_VOLUME -> {
                cluster.client("config", "device", "remove", PROBE, "data");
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
                deleteLink(link(member));
                repairs.push(() -> addLink(member));
            }
            case UNAVAILABLE_NETWORK -> {
                restart(member, () -> deleteLink(link(member)));
                repairs.push(() -> restart(member, () -> addLink(member)));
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
                "config",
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

    private String link(String member) {
        return "sf%08x%s".formatted(cluster.root().hashCode(), member);
    }

    private void addLink(String member) {
        host("ip", "link", "add", link(member), "up", "type", "bridge");
        links.add(link(member));
    }

    private void deleteLink(String link) {
        host("ip", "link", "delete", link);
        links.remove(link);
    }

    private static void host(String... words) {
        Command.of(words).output();
    }

    @Override
    public void close() {
        List.copyOf(links).forEach(this::deleteLink);
    }
}
