package dev.pileus.cloud.removal;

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
import java.util.Set;
import java.util.TreeSet;

/// A Ceph in memory, of the members m1 to m4. All have an OSD, and the first three a monitor.
final class FakeCeph implements CephServices {
    final Set<String> monitors = new TreeSet<>(List.of("m1", "m2", "m3"));
    final Set<String> managers = new TreeSet<>(monitors);
    final Set<String> osds = new TreeSet<>(List.of("m1", "m2", "m3", "m4"));
    final Set<String> files = new TreeSet<>(osds);
    final Set<String> silent = new TreeSet<>();
    final List<Notice> objections = new ArrayList<>();
    final List<String> changes = new ArrayList<>();
    int placementGroups = 3;

    /// The number of the change after which the connection breaks; 0 for none.
    int breakAfter;

    void changed(String what) {
        changes.add(what);
        if (changes.size() == breakAfter) {
            throw CloudException.connectionLost(Notice.error("test.lost"), null);
        }
    }

    @Override
    public CloudHost open(ClusterMember member) {
        if (silent.contains(member.serverName()) || !files.contains(member.serverName())) {
            throw CloudException.of("test.silent");
        }
        return new Host(member.serverName());
    }

    private final class Host implements CloudHost, CephAdmin, CephSetup {
        private final String name;

        Host(String name) {
            this.name = name;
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
        public CephAccess access() {
            throw new UnsupportedOperationException();
        }

        @Override
        public CephStatus status() {
            var members =
                    osds.stream()
                            .map(one ->
                                    new CephStatus.Member(
                                            one, monitors.contains(one), true, 1, 1, false))
                            .toList();
            return new CephStatus("HEALTH_OK", List.of(), members, 3, 0, 1);
        }

        @Override
        public List<Notice> checkRemoval(String member) {
            return objections;
        }

        @Override
        public int drain(String member) {
            placementGroups = Math.max(0, placementGroups - 1);
            changed("drain " + member);
            return placementGroups;
        }

        @Override
        public void cancelDrain(String member) {
            changed("cancel " + member);
        }

        @Override
        public void purge(String member) {
            if ((osds.contains(member) && placementGroups > 0) || name.equals(member)) {
                throw new AssertionError("purged too early, or through the member itself");
            }
            List.of(monitors, managers, osds).forEach(daemons -> daemons.remove(member));
            changed("purge " + member);
        }

        @Override
        public void configure(CephAccess access) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void addControlDaemons(String member, String address) {
            if (monitors.add(member)) {
                changed("monitor " + member + " " + address);
            }
            if (managers.add(member)) {
                changed("manager " + member);
            }
        }

        @Override
        public void remove(String member) {
            files.remove(name);
            changed("remove " + name);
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
        public List<Notice> obstaclesToStop(List<String> members) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void setNoout(String member, boolean noout) {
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
}
