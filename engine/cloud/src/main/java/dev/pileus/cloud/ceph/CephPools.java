package dev.pileus.cloud.ceph;

import dev.pileus.cloud.CephAdmin;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.os.Programs;
import java.util.List;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/// Creates the pools, and raises their number of copies as members with OSDs are added.
final class CephPools {
    private static final String METADATA = CephAdmin.FILE_SYSTEM + "_meta";
    private static final String DATA = CephAdmin.FILE_SYSTEM + "_data";
    private static final List<String> OURS = List.of(CephAdmin.RBD_POOL, METADATA, DATA);

    /// The pool that the manager creates for itself, in Ceph 16 and in later versions.
    private static final List<String> MANAGERS = List.of("device_health_metrics", ".mgr");

    private final Programs programs;
    private final CephCli ceph;

    CephPools(Programs programs, CephCli ceph) {
        this.programs = programs;
        this.ceph = ceph;
    }

    void ensure(boolean cephfs) {
        var before = OsdMap.read(ceph);
        int hosts = OsdMap.hostsOf(before.takingDataWithout(List.of())).size();
        if (hosts == 0) {
            throw CloudException.of("ceph.pools.noOsd");
        }
        int present = before.copies().getOrDefault(CephAdmin.RBD_POOL, 0);
        int copies =
                Math.max(
                        Math.min(hosts, CephAdmin.REDUNDANCY),
                        Math.min(present, CephAdmin.REDUNDANCY));
        if (copies == 1) {
            ceph.run("config", "set", "global", "mon_allow_pool_size_one", "true");
        }
        ceph.run("config", "set", "global", "osd_pool_default_size", String.valueOf(copies));
        resizeAll(copies, present == 0);

        create(before, CephAdmin.RBD_POOL, 32, copies);
        if (cephfs) {
            create(before, METADATA, 16, copies);
            create(before, DATA, 16, copies);
            if (!FileSystemMap.read(ceph).fileSystems().contains(CephAdmin.FILE_SYSTEM)) {
                ceph.run("fs", "new", CephAdmin.FILE_SYSTEM, METADATA, DATA);
            }
        }
        // Runs `rbd pool init`, which enables the pool for RBD and returns only when the pool has
        // accepted a write.
        programs.output("rbd", "--conf", CephCli.CONF, "pool", "init", CephAdmin.RBD_POOL);
        if (cephfs) {
            Polling.until(
                    () -> FileSystemMap.read(ceph).served().contains(CephAdmin.FILE_SYSTEM),
                    Notice.error("ceph.pools.noServer"));
        }
    }

    /// Creates a pool with few placement groups; Ceph's autoscaler adds more as it fills.
    private void create(OsdMap map, String pool, int placementGroups, int copies) {
        if (!map.copies().containsKey(pool)) {
            ceph.run(
                    "osd",
                    "pool",
                    "create",
                    pool,
                    String.valueOf(placementGroups),
                    "--size",
                    String.valueOf(copies));
        }
    }

    /// Raises the replica count of the existing pools of Pileus and of Ceph's manager to `copies`.
    ///
    /// @param first whether this is the first call, before which the manager may have created its
    ///   pool with more copies than there are members
    private void resizeAll(int copies, boolean first) {
        var sizes = new TreeMap<>(OsdMap.read(ceph).copies());
        sizes.keySet().removeIf(pool -> !OURS.contains(pool) && !MANAGERS.contains(pool));
        sizes.forEach((pool, size) -> {
            if (size == 1 && copies > 1) {
                setSize(pool, 2);
            } else if (size > copies && first && MANAGERS.contains(pool)) {
                setSize(pool, copies);
            }
        });
        sizes.forEach((pool, size) -> {
            if (size < copies && copies > 2) {
                awaitTwoCopies(pool);
                setSize(pool, copies);
            }
        });
    }

    /// Waits until every placement group of a pool has two copies. This must precede raising the
    /// pool to three, which blocks all I/O on objects that have only one.
    private void awaitTwoCopies(String pool) {
        Polling.until(
                () -> ceph.read("pg ls-by-pool " + pool, CephPools::hasTwoCopies),
                Notice.error("ceph.pools.copying", pool));
    }

    /// Returns whether each placement group in the answer of `ceph pg ls` is served by two OSDs.
    static boolean hasTwoCopies(JsonNode json) {
        var groups = json.path("pg_stats");
        return !groups.isEmpty()
                && groups.valueStream().allMatch(group -> group.required("acting").size() >= 2);
    }

    private void setSize(String pool, int copies) {
        ceph.run(
                "osd",
                "pool",
                "set",
                pool,
                "size",
                String.valueOf(copies),
                "--yes-i-really-mean-it");
    }
}
