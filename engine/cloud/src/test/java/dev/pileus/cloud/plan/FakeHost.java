package dev.pileus.cloud.plan;

import dev.pileus.api.MemberConfigKey;
import dev.pileus.api.Product;
import dev.pileus.cloud.CephAdmin;
import dev.pileus.cloud.CephSetup;
import dev.pileus.cloud.CephStatus;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.CloudHost;
import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.DaemonSetup;
import dev.pileus.cloud.DiskChoice;
import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.HostSetup;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.Ports;
import dev.pileus.cloud.ServiceAddress;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A server of a [FakeLan]. Tests set its fields.
public final class FakeHost implements CloudHost, HostSetup {
    public static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    public final String name;
    public final String address;
    public final List<HostReport.Disk> disks = new CopyOnWriteArrayList<>();
    public final Set<String> reported =
            new HashSet<>(
                    Set.of(
                            "ceph",
                            "cephfs",
                            "fan",
                            "bridge",
                            "macvlan",
                            "btrfs",
                            "dir",
                            "zfs-idmap",
                            "cephfs-idmap",
                            "creates-aes-keys",
                            "uses-aes256k-keys"));
    public final Set<String> lacking = new HashSet<>();
    public final Set<Integer> closedPorts = new HashSet<>();
    public final List<String> holdings = new ArrayList<>();
    public String version = "1.0";
    public Duration clockAhead = Duration.ZERO;
    public List<MemberConfigKey> joinedWith = List.of();
    public Optional<CloudSpec> unfinished = Optional.empty();

    /// The call at which the server fails, such as `join`; empty for none.
    public String failsAt = "";

    /// Whether it then falls silent, instead of reporting an error.
    public boolean dies;

    private final FakeLan lan;
    private boolean clustered;

    FakeHost(FakeLan lan, String name, String address) {
        this.lan = lan;
        this.name = name;
        this.address = address;
    }

    public FoundServer found() {
        return new FoundServer(address, this);
    }

    public HostReport.Disk addDisk(String path, int gibibytes, HostReport.Disk.State state) {
        var reason =
                Optional.of(Notice.warning("plan.disk.holdsData", path))
                        .filter(_ -> state != HostReport.Disk.State.FREE);
        var disk =
                new HostReport.Disk(
                        path,
                        List.of(),
                        "",
                        "ssd",
                        (long) gibibytes << 30,
                        path + state,
                        true,
                        state,
                        reason);
        disks.removeIf(other -> other.path().equals(path));
        disks.add(disk);
        return disk;
    }

    /// Exchanges the device names of two disks, as a reboot may.
    public void swapNames(String one, String other) {
        var names = Map.of(one, other, other, one);
        disks.replaceAll(disk ->
                new HostReport.Disk(
                        names.getOrDefault(disk.path(), disk.path()),
                        disk.links(),
                        disk.model(),
                        disk.type(),
                        disk.size(),
                        disk.identity(),
                        disk.unpartitioned(),
                        disk.state(),
                        disk.reason()));
        disks.sort(Comparator.comparing(HostReport.Disk::path));
    }

    @Override
    public HostReport inspect() {
        reach("inspect");
        var features =
                reported.stream()
                        .map(feature ->
                                new HostReport.Feature(
                                        feature,
                                        Optional.of(Notice.error("os.missing", feature))
                                                .filter(_ -> lacking.contains(feature))))
                        .toList();
        var daemon =
                new HostReport.Daemon(
                        Product.PILEUS,
                        version,
                        clustered ? name : "",
                        clustered ? "cluster" : name,
                        "",
                        holdings);
        var nic = new HostReport.Nic("eth0", List.of(address + "/24"), 1500, Optional.empty());
        return new HostReport(
                name,
                "1.0",
                4,
                8L << 30,
                100L << 30,
                Optional.of(daemon),
                disks,
                List.of(nic),
                features,
                List.of(),
                unfinished);
    }

    @Override
    public Instant clock() {
        return NOW.plus(clockAhead);
    }

    @Override
    public List<Integer> listen(List<Integer> ports) {
        return List.of();
    }

    @Override
    public void stopListening() {
        // nothing listens
    }

    @Override
    public Map<String, List<Integer>> probe(List<String> addresses, List<Integer> ports) {
        return lan.hosts.stream()
                .filter(host -> addresses.contains(host.address) && !host.closedPorts.isEmpty())
                .collect(
                        Collectors.toMap(
                                host -> host.address, host -> List.copyOf(host.closedPorts)));
    }

    @Override
    public void begin(CloudSpec spec) {
        unfinished = Optional.of(spec);
    }

    @Override
    public String claimDisk(String setupId, DiskChoice choice) {
        reach("claimDisk");
        disks.replaceAll(disk -> {
            if (!disk.path().equals(choice.path())
                    || disk.state() == HostReport.Disk.State.CLAIMED) {
                return disk;
            }
            lan.log.add(name + " erase " + disk.path());
            return new HostReport.Disk(
                    disk.path(),
                    List.of(),
                    "",
                    "ssd",
                    disk.size(),
                    disk.identity(),
                    false,
                    HostReport.Disk.State.CLAIMED,
                    Optional.empty());
        });
        return choice.path();
    }

    @Override
    public void finish(String setupId) {
        reach("finish");
        unfinished = Optional.empty();
    }

    @Override
    public HostSetup host() {
        return this;
    }

    @Override
    public DaemonSetup daemon() {
        return part(DaemonSetup.class);
    }

    @Override
    public CephSetup ceph() {
        return part(CephSetup.class);
    }

    @Override
    public CephAdmin cephAdmin() {
        return part(CephAdmin.class);
    }

    @Override
    public void close() {
        // there is no connection
    }

    private void reach(String call) {
        if (call.equals(failsAt)) {
            var notice = Notice.error("plan.daemon.failed", call);
            throw dies ? CloudException.connectionLost(notice, null) : new CloudException(notice);
        }
    }

    private <T> T part(Class<T> type) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (_, method, arguments) -> answer(method.getName(), arguments)));
    }

    @SuppressWarnings("unchecked")
    private @Nullable Object answer(String call, Object[] arguments) {
        if (call.equals("join")) {
            // a cluster lists a server before its join is complete
            lan.members.put(name, Map.of());
        }
        reach(call);
        if (!Set.of("cluster", "access", "status").contains(call)) {
            lan.log.add(name + " " + call);
        }
        var access = new CephSetup.CephAccess("fsid", List.of(), "192.0.2.0/24", "", lan.cephKey);
        switch (call) {
            case "cluster" -> {
                return clustered ? Optional.of(lan.facts()) : Optional.empty();
            }
            case "bootstrap" -> {
                clustered = true;
                lan.members.putIfAbsent(name, Map.of());
                return access;
            }
            case "access" -> {
                return access;
            }
            case "status" -> {
                var members =
                        lan.members.keySet().stream()
                                .map(one ->
                                        new CephStatus.Member(
                                                one,
                                                true,
                                                !lan.outOfQuorum.contains(one),
                                                1,
                                                1,
                                                false));
                var health = lan.cephChecks.isEmpty() ? "HEALTH_OK" : "HEALTH_WARN";
                return new CephStatus(health, lan.cephChecks, members.toList(), 3, 0, 0);
            }
            case "invite" -> {
                lan.tokens.add((String) arguments[0]);
                return new DaemonSetup.Invitation((String) arguments[0], "", "", "");
            }
            case "startService" -> {
                return new ServiceAddress(address, Ports.SERVICE, "0".repeat(64));
            }
            case "trustToken" -> {
                return "token";
            }
            case "join" -> {
                clustered = true;
                lan.tokens.remove(name);
                joinedWith = (List<MemberConfigKey>) arguments[2];
            }
            case "revoke" -> lan.tokens.remove((String) arguments[0]);
            case "forget" -> lan.members.remove((String) arguments[0]);
            case "configureMember" ->
                    lan.members.put((String) arguments[0], (Map<String, String>) arguments[2]);
            case "createPool", "createNetwork" -> {
                var definition = (DaemonSetup.Definition) arguments[0];
                (call.equals("createPool") ? lan.pools : lan.networks)
                        .put(definition.name(), definition);
            }
            default -> {}
        }
        return null;
    }
}
