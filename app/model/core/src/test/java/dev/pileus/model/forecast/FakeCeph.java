package dev.pileus.model.forecast;

import dev.pileus.api.ClusterMember;
import dev.pileus.cloud.CephAdmin;
import dev.pileus.cloud.CephServices;
import dev.pileus.cloud.CephSetup;
import dev.pileus.cloud.CephStatus;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.CloudHost;
import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.DaemonSetup;
import dev.pileus.cloud.DiskChoice;
import dev.pileus.cloud.HostSetup;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.ServiceAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// A Ceph in memory with the services of all its members. Each member has an OSD, and the first
/// three a monitor.
public final class FakeCeph implements CephServices, CloudHost, CephAdmin, CephSetup {
    /// The configuration of a member that takes part in it.
    public static final Map<String, String> MARKER =
            Map.of(
                    ServiceAddress.KEY,
                    new ServiceAddress("192.0.2.1", 9445, "a".repeat(64)).encode());

    public final List<String> names;
    public final Set<String> down = new TreeSet<>();
    public final Set<String> noout = new TreeSet<>();
    public final List<CephStatus.Check> checks = new ArrayList<>();

    /// What it answers to a stop or a removal.
    public final List<Notice> obstacles = new ArrayList<>();

    /// Such as `noout m2`, in order.
    public final List<String> changes = new ArrayList<>();

    public int copies = 3;
    public int placementGroups = 1;
    public boolean answers = true;
    public boolean takesFlags = true;
    private final Set<String> monitors;

    public FakeCeph(String... names) {
        this.names = new ArrayList<>(List.of(names));
        monitors = new TreeSet<>(this.names.stream().limit(REDUNDANCY).toList());
    }

    /// Gives its members in a scene their marker.
    public Scene mark(Scene scene) {
        names.forEach(name -> scene.member(name, "config", MARKER));
        return scene;
    }

    @Override
    public CloudHost open(ClusterMember member) {
        if (!answers || down.contains(member.serverName())) {
            throw CloudException.of("test.silent");
        }
        return this;
    }

    @Override
    public CephSetup ceph() {
        return this;
    }

    @Override
    public CephAdmin cephAdmin() {
        return this;
    }

    @Override
    public CephStatus status() {
        var members =
                names.stream()
                        .map(name ->
                                new CephStatus.Member(
                                        name,
                                        monitors.contains(name),
                                        monitors.contains(name) && !down.contains(name),
                                        1,
                                        down.contains(name) ? 0 : 1,
                                        noout.contains(name)))
                        .toList();
        return new CephStatus(
                checks.isEmpty() ? "HEALTH_OK" : "HEALTH_WARN", checks, members, copies, 0, 1);
    }

    @Override
    public List<Notice> obstaclesToStop(List<String> members) {
        return obstacles;
    }

    @Override
    public void setNoout(String member, boolean set) {
        if (!takesFlags) {
            throw CloudException.of("test.refused");
        }
        if (set ? noout.add(member) : noout.remove(member)) {
            changes.add((set ? "noout " : "clear ") + member);
        }
    }

    @Override
    public List<Notice> checkRemoval(String member) {
        return obstacles;
    }

    @Override
    public int drain(String member) {
        changes.add("drain " + member);
        placementGroups = Math.max(0, placementGroups - 1);
        return placementGroups;
    }

    @Override
    public void cancelDrain(String member) {
        changes.add("cancel " + member);
    }

    @Override
    public void purge(String member) {
        names.remove(member);
        changes.add("purge " + member);
    }

    @Override
    public CephAccess access() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void configure(CephAccess access) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void addControlDaemons(String member, String address) {
        if (monitors.add(member)) {
            changes.add("monitor " + member);
        }
    }

    @Override
    public void remove(String member) {
        changes.add("remove " + member);
    }

    @Override
    public void close() {
        // holds nothing
    }

    @Override
    public HostSetup host() {
        throw new UnsupportedOperationException();
    }

    @Override
    public DaemonSetup daemon() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void ensurePools(boolean cephfs) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CephAccess bootstrap(
            String fsid, String member, String address, CloudSpec.Ceph settings) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void addOsd(String member, DiskChoice disk, String device) {
        throw new UnsupportedOperationException();
    }

    @Override
    public ServiceAddress startService(String address) {
        throw new UnsupportedOperationException();
    }
}
