package dev.pileus.cloud.ceph;

import dev.pileus.cloud.CephSetup.CephAccess;
import dev.pileus.cloud.CloudException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// The text of `ceph.conf`. A change touches one line and keeps what an administrator has added.
record CephConf(String text) {
    private static final String HEADER = "# Written by Pileus, format 1.";
    private static final String GLOBAL = "global";
    private static final String MON_HOST = "mon_host";

    /// Matches the values that may be written to `ceph.conf`, such as an ID, a list of addresses or
    /// a subnet.
    private static final Pattern VALUE = Pattern.compile("[\\w.:,/\\[\\] =-]*");

    static CephConf of(CephAccess access) {
        var conf =
                new CephConf(
                        HEADER
                                + """
                                 It keeps mon_host up to date, and leaves your lines alone.
                                [global]
                                auth_cluster_required = cephx
                                auth_service_required = cephx
                                auth_client_required = cephx

                                [mon]
                                auth_allow_insecure_global_id_reclaim = false
                                mgr_initial_modules =
                                """);
        if (access.publicNetwork().contains(":")) {
            conf = conf.with(GLOBAL, "ms_bind_ipv4", "false").with(GLOBAL, "ms_bind_ipv6", "true");
        }
        if (!access.internalNetwork().isEmpty()) {
            conf = conf.with(GLOBAL, "cluster_network", access.internalNetwork());
        }
        return conf.with(GLOBAL, "public_network", access.publicNetwork())
                .withMonitors(access.monitors())
                .with(GLOBAL, "fsid", access.fsid());
    }

    boolean isOurs() {
        return text.startsWith(HEADER);
    }

    /// Returns a value of the section `global`; empty if it is not set.
    String get(String key) {
        var lines = text.lines().toList();
        int index = indexOf(lines, GLOBAL, key);
        return index < 0 ? "" : lines.get(index).replaceAll("^[^=]*=|[#;].*", "").strip();
    }

    CephConf withMonitors(List<String> hosts) {
        if (hosts.isEmpty()) {
            throw CloudException.of("ceph.value.invalid", MON_HOST);
        }
        return with(GLOBAL, MON_HOST, String.join(",", hosts));
    }

    /// Returns whether `mon_host` names this address and no other.
    boolean hasOnlyMonitor(String host) {
        return get(MON_HOST).equals(host);
    }

    CephConf with(String section, String key, String value) {
        if (!VALUE.matcher(value).matches()) {
            throw CloudException.of("ceph.value.invalid", value);
        }
        var lines = new ArrayList<>(text.lines().toList());
        var line = key + " = " + value;
        int index = indexOf(lines, section, key);
        int heading = lines.stream().map(String::strip).toList().indexOf("[" + section + "]");
        if (index >= 0) {
            lines.set(index, line);
        } else if (heading >= 0) {
            lines.add(heading + 1, line);
        } else {
            lines.addAll(List.of("", "[" + section + "]", line));
        }
        return new CephConf(String.join("\n", lines) + "\n");
    }

    /// Returns the index of the last line that sets a key in a section, or -1. Treats spaces and
    /// dashes in key names as underscores, as Ceph does.
    private static int indexOf(List<String> lines, String section, String key) {
        int found = -1;
        boolean inside = false;
        for (int i = 0; i < lines.size(); i++) {
            var line = lines.get(i).strip();
            if (line.startsWith("[")) {
                inside = line.startsWith("[" + section + "]");
            } else if (inside
                    && line.replaceFirst("\\s*=.*", "").replaceAll("[ -]+", "_").equals(key)) {
                found = i;
            }
        }
        return found;
    }
}
