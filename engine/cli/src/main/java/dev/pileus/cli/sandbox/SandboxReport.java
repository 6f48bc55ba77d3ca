package dev.pileus.cli.sandbox;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Instance;
import dev.pileus.base.ThisSystem;
import dev.pileus.cli.sandbox.SandboxFolder.SandboxMember;
import dev.pileus.client.ClientException;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Formats a sandbox's status: its members, their instances, and the commands to run next.
final class SandboxReport {
    /// The command that starts Pileus, as shown in hints; installed packages override it.
    static final String COMMAND = System.getProperty("pileus.command", "./pileus");

    private static final List<String> TITLES =
            List.of("MEMBER", "ADDRESS", "STATE", "DOMAIN", "INSTANCES");

    /// The cluster's members and instances, as reported by one member.
    private record Cluster(List<ClusterMember> members, List<Instance> instances) {
        static final Cluster SILENT = new Cluster(List.of(), List.of());

        Optional<ClusterMember> find(SandboxMember wanted) {
            return members.stream()
                    .filter(member -> member.url().equals("https://" + wanted.address()))
                    .findFirst();
        }

        String instancesOn(ClusterMember member) {
            return instances.stream()
                    .filter(instance -> instance.location().equals(member.serverName()))
                    .map(instance ->
                            instance.isRunning()
                                    ? instance.name()
                                    : instance.name() + " (" + instance.status() + ")")
                    .collect(Collectors.joining(", "));
        }
    }

    private SandboxReport() {}

    /// Returns the status table of the sandbox's members, followed by the commands to run next.
    ///
    /// @param options the command-line options that select the sandbox, with a leading space
    static String of(String options, List<SandboxMember> members) {
        var running = members.stream().filter(m -> new MemberProcess(m).isRunning()).toList();
        var cluster = running.isEmpty() ? Cluster.SILENT : ask(running.getFirst());
        var rows = new ArrayList<List<String>>();
        rows.add(TITLES);
        for (var member : members) {
            var seen = cluster.find(member);
            rows.add(
                    List.of(
                            member.name(),
                            "https://" + member.address(),
                            running.contains(member) ? state(seen) : "stopped",
                            seen.map(ClusterMember::failureDomain).orElse(""),
                            seen.map(cluster::instancesOn).orElse("")));
        }
        return table(rows)
                + (running.isEmpty() ? again(options) : next(running.getFirst(), options));
    }

    private static String state(Optional<ClusterMember> seen) {
        return seen.map(member ->
                        member.isLeader() ? member.status() + ", leader" : member.status())
                .orElse("runs");
    }

    private static Cluster ask(SandboxMember member) {
        try (var client = ServerClient.open(ClientSettings.unix(member.socket()))) {
            return new Cluster(client.members().list(), client.instances().list());
        } catch (ClientException noCluster) {
            // Reports only the process states: the cluster is not formed yet, or has no quorum.
            return Cluster.SILENT;
        }
    }

    /// Quotes a path for a hint on Windows, where home directories often have spaces.
    static String word(String path) {
        return ThisSystem.isWindows() ? '"' + path + '"' : path;
    }

    private static String next(SandboxMember member, String options) {
        if (!ThisSystem.isLinux()) {
            // The stock clients use a local socket only on Linux.
            return "%nLook at it:  %1$s --connect %2$s%nStop it:     %1$s sandbox down%3$s%n"
                    .formatted(COMMAND, word("unix:" + member.socket()), options);
        }
        return """

        Look at it:  %1$s --connect unix:%2$s
        Drive it:    INCUS_DIR=%3$s incus cluster list
        Stop it:     %1$s sandbox down%4$s
        """
                .formatted(COMMAND, member.socket(), member.folder(), options);
    }

    private static String again(String options) {
        return """

        Start it:    %s sandbox up%s
        """
                .formatted(COMMAND, options);
    }

    private static String table(List<List<String>> rows) {
        var text = new StringBuilder();
        for (var row : rows) {
            var line = new StringBuilder();
            for (var i = 0; i < row.size(); i++) {
                var column = i;
                var width = rows.stream().mapToInt(r -> r.get(column).length()).max().orElse(0);
                line.append(("%-" + (width + 2) + "s").formatted(row.get(i)));
            }
            text.append(line.toString().stripTrailing()).append(System.lineSeparator());
        }
        return text.toString();
    }
}
