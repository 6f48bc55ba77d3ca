package dev.pileus.cloud.ceph;

import dev.pileus.cloud.CephSetup.CephAccess;
import dev.pileus.cloud.CloudException;
import java.nio.file.Files;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// `ceph.conf` and the administrator's keyring, which make this computer a client of one cluster.
final class ClientConfiguration {
    private static final String BASE64 = "[A-Za-z0-9+/]+=*";
    private static final Pattern KEY = Pattern.compile("(?m)^\\s*key\\s*=\\s*(" + BASE64 + ")");

    private final CephFiles files;

    ClientConfiguration(CephFiles files) {
        this.files = files;
    }

    Optional<CephConf> find() {
        return CephFiles.read(files.conf()).map(CephConf::new);
    }

    /// Reads `ceph.conf`; fails if it is missing or was not written by Pileus.
    CephConf conf() {
        return find().filter(CephConf::isOurs).orElseThrow(ClientConfiguration::unconfigured);
    }

    Optional<String> adminKey() {
        return CephFiles.read(files.adminKeyring())
                .map(KEY::matcher)
                .filter(Matcher::find)
                .map(key -> key.group(1));
    }

    /// Returns the cluster ID, networks, admin key and current monitor addresses that another
    /// server needs to access this Ceph cluster.
    CephAccess access(CephCli ceph) {
        var conf = conf();
        var key = adminKey().orElseThrow(ClientConfiguration::unconfigured);
        var map = MonitorMap.read(ceph);
        return new CephAccess(
                map.fsid(),
                map.hosts(),
                conf.get("public_network"),
                conf.get("cluster_network"),
                key);
    }

    /// Fails if this computer has the configuration, admin key or a daemon of a Ceph cluster other
    /// than `fsid`.
    void refuseOtherThan(String fsid) {
        var conf = find();
        if (conf.isPresent()) {
            if (!conf.get().isOurs() || !conf.get().get("fsid").equals(fsid)) {
                throw CloudException.of("ceph.foreign", files.conf().toString());
            }
            return;
        }
        if (Files.exists(files.adminKeyring())) {
            throw CloudException.of("ceph.foreign", files.adminKeyring().toString());
        }
        for (var kind : DaemonUnits.KINDS) {
            if (!files.daemonIds(kind).isEmpty()) {
                throw CloudException.of("ceph.foreign", files.daemons(kind).toString());
            }
        }
    }

    /// Writes `ceph.conf` and the admin keyring. `ceph.conf` comes first, since it identifies the
    /// cluster to which the key belongs.
    void write(CephAccess access) {
        refuseOtherThan(access.fsid());
        if (!access.adminKey().matches(BASE64)) {
            throw CloudException.of("ceph.value.invalid", "client.admin");
        }
        save(
                find().map(conf -> conf.withMonitors(access.monitors()))
                        .orElseGet(() -> CephConf.of(access)));
        CephFiles.write(
                files.adminKeyring(),
                "[client.admin]\n\tkey = " + access.adminKey() + "\n",
                CephFiles.SECRET);
    }

    void set(String section, String key, String value) {
        save(conf().with(section, key, value));
    }

    /// Sets `mon_host` to the monitors of the current map.
    void refreshMonitors(CephCli ceph) {
        var hosts = MonitorMap.read(ceph).hosts();
        save(conf().withMonitors(hosts));
    }

    void delete() {
        CephFiles.delete(files.adminKeyring());
        CephFiles.delete(files.conf());
    }

    private void save(CephConf conf) {
        CephFiles.write(files.conf(), conf.text(), CephFiles.PUBLIC);
    }

    private static CloudException unconfigured() {
        return CloudException.of("ceph.unconfigured");
    }
}
