package dev.pileus.cloud.ceph;

import dev.pileus.cloud.CephSetup.CephAccess;
import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.os.Programs;
import java.nio.file.Files;
import java.util.List;
import java.util.function.Consumer;

/// Creates the monitor, the manager and the metadata server of this computer.
final class ControlDaemons {
    private static final String KEYRING = "keyring";

    private final Programs programs;
    private final CephCli ceph;
    private final CephFiles files;
    private final ClientConfiguration client;
    private final DaemonUnits units;

    ControlDaemons(Programs programs, CephCli ceph, CephFiles files) {
        this.programs = programs;
        this.ceph = ceph;
        this.files = files;
        this.client = new ClientConfiguration(files);
        this.units = new DaemonUnits(programs, files);
    }

    /// Creates a Ceph cluster with its first monitor on this computer. Creates nothing if this
    /// computer is already a client of other monitors of that cluster, since a second cluster with
    /// the same ID would result.
    void bootstrap(String fsid, String member, String host, CloudSpec.Ceph settings) {
        client.refuseOtherThan(fsid);
        if (!hasMonitor(member)) {
            if (client.find().filter(conf -> !conf.hasOnlyMonitor(host)).isPresent()) {
                return;
            }
            var key = client.adminKey().orElseGet(this::newKey);
            client.write(
                    new CephAccess(
                            fsid,
                            List.of(host),
                            settings.publicNetwork(),
                            settings.internalNetwork(),
                            key));
            var addresses = "[v2:%1$s:3300,v1:%1$s:6789]".formatted(host);
            createMonitor(
                    member,
                    firstKeyring(key),
                    map ->
                            programs.output(
                                    "monmaptool",
                                    "--create",
                                    "--fsid",
                                    fsid,
                                    "--addv",
                                    member,
                                    addresses,
                                    map));
        }
        startMonitor(member);
        // Limits the metadata server's cache to 1 GiB: Ceph's default of 4 GiB is meant for a
        // server that runs no instances.
        ceph.run("config", "set", "mds", "mds_cache_memory_limit", "1073741824");
        // Lowers the monitor's free-space warning to 15 percent: the default of 30 suits a disk
        // that the monitor has to itself.
        ceph.run("config", "set", "mon", "mon_data_avail_warn", "15");
    }

    void add(String member, String host) {
        if (!hasMonitor(member)) {
            // Sets the monitor's address explicitly; otherwise Ceph picks this computer's first
            // address in the public network.
            if (CephNames.isIn(host, client.conf().get("public_network"))) {
                client.set("mon." + member, "public_addr", host);
            }
            createMonitor(
                    member,
                    ceph.run("auth", "get", "mon."),
                    map -> ceph.run("mon", "getmap", "-o", map));
        }
        startMonitor(member);
        client.refreshMonitors(ceph);

        var server = CephNames.metadataServer(member);
        authorize(
                DaemonUnits.MGR,
                member,
                "mon",
                "allow profile mgr",
                "osd",
                "allow *",
                "mds",
                "allow *");
        authorize(
                DaemonUnits.MDS,
                server,
                "mon",
                "allow profile mds",
                "mgr",
                "allow profile mds",
                "osd",
                "allow rwx",
                "mds",
                "allow");
        units.start(DaemonUnits.MGR, member, () -> ManagerMap.read(ceph).has(member));
        units.start(
                DaemonUnits.MDS, server, () -> FileSystemMap.read(ceph).servers().contains(server));
    }

    private boolean hasMonitor(String member) {
        return Files.exists(files.daemon(DaemonUnits.MON, member));
    }

    /// Creates a Ceph monitor's store in a draft directory and then renames it, so that a monitor's
    /// directory is always complete.
    ///
    /// @param writeMap writes the monitor map to the given path
    private void createMonitor(String member, String keyring, Consumer<String> writeMap) {
        units.disableUnnamedMonitor();
        var seed = files.state().resolve("monitor-seed");
        var draft = files.daemons(DaemonUnits.MON).resolve("pileus-draft");
        CephFiles.delete(seed);
        CephFiles.delete(draft);
        CephFiles.write(seed.resolve(KEYRING), keyring, CephFiles.SECRET);
        CephFiles.change(draft, () -> Files.createDirectories(draft));
        var map = seed.resolve("monmap").toString();
        writeMap.accept(map);
        programs.output(
                "ceph-mon",
                "--conf",
                CephCli.CONF,
                "--mkfs",
                "--id",
                member,
                "--mon-data",
                draft.toString(),
                "--monmap",
                map,
                "--keyring",
                seed.resolve(KEYRING).toString(),
                "--log-to-file=false");
        CephFiles.delete(seed);
        units.handOver(draft);
        CephFiles.rename(draft, files.daemon(DaemonUnits.MON, member));
    }

    private void startMonitor(String member) {
        units.start(DaemonUnits.MON, member, () -> MonitorMap.read(ceph).inQuorum(member));
    }

    private void authorize(String kind, String id, String... capabilities) {
        var directory = files.daemon(kind, id);
        var keyring = ceph.run("auth get-or-create " + kind + "." + id, List.of(capabilities));
        CephFiles.write(directory.resolve(KEYRING), keyring, CephFiles.SECRET);
        units.handOver(directory);
    }

    private String firstKeyring(String adminKey) {
        return """
        [mon.]
        key = %s
        caps mon = "allow *"
        [client.admin]
        key = %s
        caps mon = "allow *"
        caps mgr = "allow *"
        caps osd = "allow *"
        caps mds = "allow *"
        """
                .formatted(newKey(), adminKey);
    }

    private String newKey() {
        return programs.output("ceph-authtool", "--gen-print-key").strip();
    }
}
