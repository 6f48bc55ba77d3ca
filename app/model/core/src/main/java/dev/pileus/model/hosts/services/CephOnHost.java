package dev.pileus.model.hosts.services;

import dev.pileus.api.Json;
import dev.pileus.base.ShellWords;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.hosts.services.ServiceAnswer.Fault;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// A working Ceph client on a member's host, and what it has read.
///
/// @param client the beginning of its command lines
/// @param nodes the output of `ceph node ls`
/// @param health the output of `ceph health detail`
record CephOnHost(
        HostInquiry hosts, String member, String client, JsonNode nodes, JsonNode health) {
    private static final List<String> CLIENTS =
            List.of("microceph.ceph", "ceph", "cephadm shell -- ceph");

    /// cephadm gives the administrator's key to a few hosts only, so others are tried too.
    private static final int MOST_HOSTS = 5;

    /// The health checks that list single daemons.
    private static final Set<String> DOWN = Set.of("OSD_DOWN", "MON_DOWN");

    /// The other health checks that end once Ceph has recovered from the absence of a host.
    private static final Set<String> RECOVERING =
            Set.of(
                    "PG_AVAILABILITY",
                    "PG_DEGRADED",
                    "MGR_DOWN",
                    "FS_DEGRADED",
                    "MDS_ALL_DOWN",
                    "MDS_INSUFFICIENT_STANDBY");

    /// Tries one client, and ends the function if it works or hangs.
    private static String attempt(int index, String client) {
        return """
        say nodes%1$d timeout 25 %2$s node ls --format json
        case $code in
          0) say health timeout 25 %2$s health detail --format json; return;;
          124) return;;
        esac
        """
                .formatted(index, client);
    }

    /// Finds a client, on the member's host if possible. Empty if it hangs, as it does while the
    /// monitors have no quorum.
    ///
    /// @throws HostInquiry.UnreachableException if no host has a working client
    static Optional<CephOnHost> find(
            ClusterImage image, String member, String cluster, HostInquiry hosts) {
        var others = image.members().stream().filter(MemberImage::answers).map(MemberImage::name);
        var failures = new ArrayList<HostInquiry.UnreachableException>();
        for (var host :
                Stream.concat(Stream.of(member), others).distinct().limit(MOST_HOSTS).toList()) {
            try {
                return on(host, cluster, hosts);
            } catch (HostInquiry.UnreachableException unusable) {
                failures.add(unusable);
            }
        }
        throw failures.getFirst();
    }

    private static Optional<CephOnHost> on(String member, String cluster, HostInquiry hosts) {
        var clients =
                cluster.equals(HostStatements.CEPH)
                        ? CLIENTS
                        : List.of("ceph --cluster=" + ShellWords.quoted(cluster));
        var script =
                IntStream.range(0, clients.size())
                        .mapToObj(index -> attempt(index, clients.get(index)))
                        .collect(Collectors.joining("", "attempts() {\n", "}\nattempts"));
        var replies = ScriptReply.run(hosts, member, script);
        if (replies.values().stream().anyMatch(one -> one.exitCode() == ScriptReply.TIMED_OUT)) {
            return Optional.empty();
        }
        for (int index = 0; index < clients.size(); index++) {
            var nodes = ScriptReply.in(replies, "nodes" + index);
            if (nodes.isDone()) {
                return Optional.of(
                        new CephOnHost(
                                hosts,
                                member,
                                clients.get(index),
                                json(nodes, "mon"),
                                json(ScriptReply.in(replies, "health"), "checks")));
            }
        }
        // A client that is not installed ends with 127, and says the least.
        throw new HostInquiry.UnreachableException(
                replies.values().stream()
                        .filter(one -> one.exitCode() != 127)
                        .findFirst()
                        .map(ScriptReply::failure)
                        .orElse(Phrase.of("services.ceph.noClient")));
    }

    /// Reads the line of JSON among a client's warnings.
    private static JsonNode json(ScriptReply reply, String field) {
        try {
            var tree =
                    Json.mapper()
                            .readTree(
                                    reply.output()
                                            .lines()
                                            .filter(line -> line.startsWith("{"))
                                            .findFirst()
                                            .orElse(""));
            if (reply.isDone() && tree.hasNonNull(field)) {
                return tree;
            }
        } catch (JacksonException unreadable) {
            // Reported below, with the output.
        }
        throw new HostInquiry.UnreachableException(
                Phrase.of("rollingrun.host.unexpected", ScriptReply.line(reply.output())));
    }

    /// Returns the ids of the daemons of a kind that Ceph lists for a host name.
    List<String> daemons(String kind, String host) {
        return nodes.path(kind).properties().stream()
                .filter(one -> shortName(one.getKey()).equalsIgnoreCase(shortName(host)))
                .flatMap(one -> one.getValue().valueStream())
                .map(JsonNode::asString)
                .toList();
    }

    private static String shortName(String host) {
        return host.replaceFirst("\\..*", "");
    }

    /// Runs `ok-to-stop` for the ids of each kind. Only the reasons of a refusal are kept.
    List<ScriptReply> okToStop(Map<String, List<String>> daemons) {
        var script =
                new StringBuilder(
                        "ask() { timeout 18 %s \"$@\" > /dev/null; }\n".formatted(client));
        daemons.forEach((kind, ids) ->
                script.append(
                        "say %1$s ask %1$s ok-to-stop %2$s\n"
                                .formatted(
                                        kind,
                                        ids.stream()
                                                .map(ShellWords::quoted)
                                                .collect(Collectors.joining(" ")))));
        var replies = ScriptReply.run(hosts, member, script.toString());
        return daemons.keySet().stream().map(kind -> ScriptReply.in(replies, kind)).toList();
    }

    /// Returns whether an active or standby manager runs besides those with these ids. Ceph has no
    /// `ok-to-stop` for managers, and `node ls` does not tell which of them run.
    ///
    /// @throws HostInquiry.UnreachableException if Ceph does not answer
    boolean hasManagerBesides(List<String> ids) {
        var script = "say mgr timeout 18 %s mgr stat --format json".formatted(client);
        var managers =
                json(ScriptReply.in(ScriptReply.run(hosts, member, script), "mgr"), "available");
        boolean active = managers.path("available").asBoolean(false);
        if (active && !ids.contains(managers.path("active_name").asString(""))) {
            return true;
        }
        return managers.path("num_standby").asInt(0) + (active ? 1 : 0) > ids.size();
    }

    /// Returns whether `noout` is set for the whole of this Ceph.
    boolean hasNoout() {
        return message(health.path("checks").path("OSDMAP_FLAGS").path("summary"))
                .contains("noout");
    }

    /// Sets or clears `noout` for the whole of this Ceph.
    ///
    /// @throws HostInquiry.UnreachableException if that fails
    void setNoout(boolean noout) {
        var script =
                "say flag timeout 18 %s osd %s noout".formatted(client, noout ? "set" : "unset");
        var reply = ScriptReply.in(ScriptReply.run(hosts, member, script), "flag");
        if (!reply.isDone()) {
            throw new HostInquiry.UnreachableException(reply.failure());
        }
    }

    /// Returns whether all data can be read and written.
    boolean serves() {
        return !health.path("checks").has("PG_AVAILABILITY");
    }

    /// Returns Ceph's health checks, without those that are muted and do not concern a recovery.
    List<Fault> faults() {
        var faults = new ArrayList<Fault>();
        health.path("checks")
                .forEachEntry((code, check) -> {
                    boolean error =
                            check.path("severity").asString("").equals("HEALTH_ERR")
                                    || code.equals("PG_AVAILABILITY");
                    if (DOWN.contains(code) && !check.path("detail").isEmpty()) {
                        check.path("detail")
                                .forEach(one ->
                                        faults.add(
                                                new Fault(
                                                        code
                                                                + "@"
                                                                + message(one)
                                                                        .replaceFirst(" .*", ""),
                                                        error,
                                                        true,
                                                        text(one))));
                    } else if (DOWN.contains(code) || RECOVERING.contains(code)) {
                        faults.add(new Fault(code, error, true, text(check.path("summary"))));
                    } else if (!check.path("muted").asBoolean(false)) {
                        faults.add(new Fault(code, error, false, text(check.path("summary"))));
                    }
                });
        return faults;
    }

    private static Phrase text(JsonNode entry) {
        return Phrase.of("services.ceph.says", message(entry));
    }

    private static String message(JsonNode entry) {
        return ScriptReply.line(entry.path("message").asString(""));
    }
}
