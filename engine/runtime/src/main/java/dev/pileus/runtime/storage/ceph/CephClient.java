package dev.pileus.runtime.storage.ceph;

import dev.pileus.api.ApiException;
import dev.pileus.api.Json;
import dev.pileus.base.ProgramResult;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.options.ValueRule;
import dev.pileus.runtime.storage.StorageTool;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// Runs `ceph`, `rbd` and `rados` as one user of one Ceph cluster. The programs find the cluster in
/// `/etc/ceph/CLUSTER.conf`, or through `CEPH_CONF`. Each fails with 503 if Ceph does not answer.
///
/// @param user without the prefix `client.`
public record CephClient(CephHost host, String cluster, String user) {
    public static final StorageTool CEPH = new StorageTool("ceph", "ceph-common");
    static final StorageTool RBD = new StorageTool("rbd", "ceph-common");
    static final StorageTool RADOS = new StorageTool("rados", "ceph-common");

    /// Accepts names of clusters, users, OSD pools and file systems that cannot be mistaken for a
    /// command-line option or a path.
    public static final ValueRule NAME =
            ValueRule.matching(Pattern.compile("(\\w[\\w.-]{0,199})?"));

    /// Accepts a number of placement groups.
    public static final ValueRule PLACEMENT_GROUPS =
            ValueRule.matching(Pattern.compile("([1-9]\\d{0,4})?"));

    private static final Pattern TIMED_OUT = Pattern.compile("timed out");

    /// Returns the client that a pool's keys `DRIVER.cluster_name` and `DRIVER.user.name` name.
    public static CephClient of(CephHost host, String driver, Map<String, String> config) {
        var keys = Options.present(config);
        return new CephClient(
                host,
                keys.getOrDefault(driver + ".cluster_name", "ceph"),
                keys.getOrDefault(driver + ".user.name", "admin"));
    }

    /// Returns the options that select the cluster and the user in all of Ceph's programs.
    public List<String> identity() {
        return List.of("--cluster", cluster, "--id", user);
    }

    /// Returns the configuration file for programs that take no cluster name; empty for the
    /// default.
    public Optional<String> configurationFile() {
        var chosen =
                host.environment().containsKey("CEPH_CONF") || System.getenv("CEPH_CONF") != null;
        return chosen || cluster.equals("ceph")
                ? Optional.empty()
                : Optional.of("/etc/ceph/" + cluster + ".conf");
    }

    /// Runs a program and returns its standard output.
    public String run(StorageTool tool, String... arguments) {
        return CephHost.output(tool, attempt(tool, arguments));
    }

    /// Runs a Ceph program with the long timeout, for work that grows with the size of a volume or
    /// a pool.
    String runLong(StorageTool tool, String... arguments) {
        return CephHost.output(tool, attempt(tool, List.of(arguments), CephHost.LONG_WORK));
    }

    /// Runs a program with `--format=json` and parses its output.
    public JsonNode query(StorageTool tool, String... arguments) {
        return parse(
                run(
                        tool,
                        Stream.concat(Stream.of(arguments), Stream.of("--format=json"))
                                .toArray(String[]::new)));
    }

    /// Runs a program and returns its outcome, whatever the exit code, unless it has timed out.
    public ProgramResult attempt(StorageTool tool, String... arguments) {
        return attempt(tool, List.of(arguments), host.patience().multipliedBy(2));
    }

    private ProgramResult attempt(StorageTool tool, List<String> arguments, Duration limit) {
        var seconds = host.patience().toSeconds();
        var all = new ArrayList<>(identity());
        all.addAll(
                tool.equals(CEPH)
                        ? List.of("--connect-timeout=" + seconds)
                        : List.of(
                                "--client_mount_timeout=" + seconds,
                                "--rados_mon_op_timeout=" + seconds,
                                "--rados_osd_op_timeout=" + seconds));
        all.addAll(arguments);
        var ended = host.attempt(tool, all, limit);
        if (!ended.succeeded() && TIMED_OUT.matcher(ended.errors()).find()) {
            throw host.silence(tool);
        }
        return ended;
    }

    static JsonNode parse(String json) {
        try {
            var node = Json.mapper().readTree(json);
            if (node.isContainer()) {
                return node;
            }
        } catch (JacksonException e) {
            throw new ApiException(
                    500, "Cannot read the answer of Ceph: " + e.getOriginalMessage());
        }
        throw new ApiException(500, "Cannot read the answer of Ceph: it is empty");
    }

    /// Returns whether the cluster has an OSD pool.
    public boolean hasPool(String name) {
        return run(RADOS, "lspools").lines().anyMatch(name::equals);
    }

    /// Creates an OSD pool, and returns false if it exists. Of concurrent calls, several may return
    /// true.
    public boolean createPool(String name, String placementGroups) {
        if (hasPool(name)) {
            return false;
        }
        var ended = attempt(CEPH, "osd", "pool", "create", name, placementGroups);
        CephHost.output(CEPH, ended);
        return !ended.errors().contains("already exists");
    }
}
