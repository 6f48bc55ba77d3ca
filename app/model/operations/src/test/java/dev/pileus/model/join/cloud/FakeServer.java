package dev.pileus.model.join.cloud;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Product;
import dev.pileus.cloud.CephAdmin;
import dev.pileus.cloud.CephSetup;
import dev.pileus.cloud.CloudHost;
import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.ClusterFacts;
import dev.pileus.cloud.DaemonSetup;
import dev.pileus.cloud.DiskChoice;
import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.HostReport.Disk;
import dev.pileus.cloud.HostReport.Feature;
import dev.pileus.cloud.HostSetup;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.Ports;
import dev.pileus.cloud.ServiceAddress;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A server of a [FakeLan], which records its changes there.
public final class FakeServer implements CloudHost, HostSetup {
    public static final String FINGERPRINT = "ab".repeat(32);
    private static final long GIB = 1L << 30;

    final String address;
    private final FakeLan lan;
    private final String name;
    private final Map<String, Disk> disks = new ConcurrentSkipListMap<>();
    private final Map<String, Notice> lacking = new ConcurrentHashMap<>();
    private volatile String version = "7.0";
    private volatile boolean firewalled;
    private volatile Optional<CloudSpec> unfinished = Optional.empty();

    FakeServer(FakeLan lan, String name, String address) {
        this.lan = lan;
        this.name = name;
        this.address = address;
        put(
                "/dev/sda",
                240,
                Disk.State.UNUSABLE,
                Optional.of(Notice.info("host.disk.mounted", "/")));
        put("/dev/sdb", 960, Disk.State.FREE, Optional.empty());
        put("/dev/sdc", 1920, Disk.State.FREE, Optional.empty());
    }

    /// Puts partitions on a disk, which changes its identity.
    public void partition(String path) {
        put(
                path,
                1920,
                Disk.State.HOLDS_DATA,
                Optional.of(Notice.warning("host.disk.partitions", 2)));
    }

    /// Adds a blank disk that is the same one on every server.
    public void attachSharedDisk(String path) {
        put(path, 4096, Disk.State.FREE, Optional.empty());
        disks.computeIfPresent(
                path, (_, disk) -> disk.withAttributes(Map.of("wwn", "naa.600a098038303053")));
    }

    public void run(String other) {
        version = other;
    }

    public void lack(String feature) {
        lack(feature, Notice.error("host.needs.packages", feature, "apt install " + feature));
    }

    public void lack(String feature, Notice why) {
        lacking.put(feature, why);
    }

    /// Keeps the server from reaching any other.
    public void firewall() {
        firewalled = true;
    }

    @Override
    public HostReport inspect() {
        var features =
                Stream.concat(
                                Feature.LOCAL_DRIVERS.stream(),
                                Stream.of(
                                        Feature.CEPH,
                                        Feature.CEPHFS,
                                        Feature.CEPHFS_IDMAP,
                                        Feature.USES_AES256K_KEYS,
                                        Feature.FAN,
                                        Feature.BRIDGE,
                                        Feature.MACVLAN))
                        .map(one -> new Feature(one, Optional.ofNullable(lacking.get(one))))
                        .toList();
        var nics =
                List.of(
                        new HostReport.Nic(
                                "eth0", List.of(address + "/24"), 1500, Optional.empty()),
                        new HostReport.Nic("eth1", List.of(), 1500, Optional.empty()),
                        new HostReport.Nic(
                                "eth2",
                                List.of(),
                                1500,
                                Optional.of(Notice.info("host.nic.down", "eth2"))));
        var daemon = new HostReport.Daemon(Product.PILEUS, version, "", name, "", List.of());
        return new HostReport(
                name,
                "1",
                32,
                128 * GIB,
                100 * GIB,
                Optional.of(daemon),
                List.copyOf(disks.values()),
                nics,
                features,
                List.of(),
                unfinished);
    }

    @Override
    public Instant clock() {
        return lan.time().instant();
    }

    @Override
    public List<Integer> listen(List<Integer> ports) {
        return List.of();
    }

    @Override
    public void stopListening() {}

    @Override
    public Map<String, List<Integer>> probe(List<String> addresses, List<Integer> ports) {
        return addresses.stream()
                .filter(_ -> firewalled)
                .collect(Collectors.toMap(one -> one, _ -> ports));
    }

    @Override
    public void begin(CloudSpec spec) {
        lan.call(name + " begin");
        unfinished = Optional.of(spec);
    }

    @Override
    public String claimDisk(String setupId, DiskChoice choice) {
        var disk = Objects.requireNonNull(disks.get(choice.path()));
        if (disk.state() != Disk.State.CLAIMED) {
            lan.call(name + " claimDisk " + disk.path());
            disks.put(
                    disk.path(),
                    new Disk(
                            disk.path(),
                            List.of(),
                            disk.model(),
                            disk.type(),
                            disk.size(),
                            disk.identity(),
                            false,
                            Disk.State.CLAIMED,
                            Optional.empty()));
        }
        return disk.path();
    }

    @Override
    public void finish(String setupId) {
        lan.call(name + " finish");
        unfinished = Optional.empty();
    }

    @Override
    public HostSetup host() {
        return this;
    }

    @Override
    public DaemonSetup daemon() {
        return recording(DaemonSetup.class);
    }

    @Override
    public CephSetup ceph() {
        return recording(CephSetup.class);
    }

    @Override
    public CephAdmin cephAdmin() {
        return recording(CephAdmin.class);
    }

    @Override
    public void close() {}

    private void put(String path, long gib, Disk.State state, Optional<Notice> reason) {
        disks.put(
                path,
                new Disk(
                        path,
                        List.of(),
                        "Acme D3",
                        "ssd",
                        gib * GIB,
                        path + state,
                        state == Disk.State.FREE,
                        state,
                        reason));
    }

    /// Returns a part that records its calls, and answers the few that have a result.
    private <T> T recording(Class<T> part) {
        return part.cast(
                Proxy.newProxyInstance(
                        part.getClassLoader(),
                        new Class<?>[] {part},
                        (_, method, arguments) -> {
                            if (method.getName().equals("cluster")) {
                                return cluster();
                            }
                            lan.call(name + " " + method.getName());
                            return switch (method.getName()) {
                                case "invite" ->
                                        new DaemonSetup.Invitation(
                                                (String) arguments[0], "token", address, "");
                                case "access", "bootstrap" ->
                                        new CephSetup.CephAccess("fsid", List.of(), "", "", "");
                                case "startService" ->
                                        new ServiceAddress(address, Ports.SERVICE, FINGERPRINT);
                                case "trust" ->
                                        lan.realDaemon().isPresent()
                                                ? method.invoke(
                                                        lan.realDaemon().orElseThrow(), arguments)
                                                : null;
                                default -> null;
                            };
                        }));
    }

    private Optional<ClusterFacts> cluster() {
        var members =
                lan.candidates().stream()
                        .filter(one ->
                                lan.calls.contains(one.name() + " bootstrap")
                                        || lan.calls.contains(one.name() + " join"))
                        .map(one ->
                                new ClusterMember(
                                        one.name(),
                                        "https://" + one.address() + ":8443",
                                        true,
                                        "Online",
                                        "",
                                        "",
                                        List.of(),
                                        "",
                                        "",
                                        Map.of(),
                                        List.of()))
                        .toList();
        if (members.stream().noneMatch(member -> member.serverName().equals(name))) {
            return Optional.empty();
        }
        return lan.realDaemon()
                .flatMap(DaemonSetup::cluster)
                .or(() ->
                        Optional.of(
                                new ClusterFacts(
                                        Product.PILEUS,
                                        version,
                                        "",
                                        FINGERPRINT,
                                        members,
                                        List.of(),
                                        List.of(),
                                        List.of())));
    }
}
