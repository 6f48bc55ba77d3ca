package dev.pileus.command;

import dev.pileus.model.change.Planner;
import dev.pileus.model.join.MembershipRequest;
import dev.pileus.model.join.server.JoinTarget;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The base of `pileus plan join` and `pileus plan replace`.
abstract class PlanMembershipCommand extends ConsoleCommand {
    @Mixin private final ConnectOptions connect = new ConnectOptions();
    @Mixin private final PlanOutput output = new PlanOutput();

    @Parameters(paramLabel = "NAME", description = "the name of the member")
    String name = "";

    @Option(
            names = "--server",
            paramLabel = "TARGET",
            required = true,
            description = "the new server, in any form that --connect takes")
    String server = "";

    @Option(
            names = "--server-token",
            paramLabel = "TOKEN",
            description = "become trusted by the new server with this trust token first")
    String token = "";

    @Option(
            names = "--address",
            paramLabel = "HOST[:PORT]",
            description = "where the members reach it (else: its address in their subnet)")
    String address = "";

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description =
                    "a key of this member, such as pool:POOL:source or network:NETWORK:parent")
    Map<String, String> settings = new HashMap<>();

    abstract MembershipRequest request(JoinTarget target, Invocation invocation);

    @Override
    protected final int run(Invocation invocation) throws InterruptedException {
        try (var cluster = connect.openToRead(invocation)) {
            var image = ClusterReading.fresh(cluster, invocation);
            var sources = cluster.sources(invocation);
            var identified = MembershipRequest.identify(name, server, token, sources, image);
            var request = request(new JoinTarget(name, identified, address, settings), invocation);
            return output.save(request, Planner.read(request, sources, image), cluster, invocation);
        }
    }

    @Command(
            name = "join",
            description = "Checks a server, and plans its join with the instances that it has.")
    static final class Join extends PlanMembershipCommand {
        @Option(
                names = "--failure-domain",
                paramLabel = "DOMAIN",
                description = "the member's failure domain (default)")
        String failureDomain = "";

        @Option(
                names = "--group",
                paramLabel = "GROUP",
                description = "a cluster group of the member (default); may be repeated")
        List<String> groups = new ArrayList<>();

        @Override
        MembershipRequest request(JoinTarget target, Invocation invocation) {
            return new MembershipRequest.Join(
                    target, failureDomain, groups.stream().distinct().toList());
        }
    }

    @Command(
            name = "replace",
            description =
                    "Plans replacing a dead member by a server that has its disks, or from backups.")
    static final class Replace extends PlanMembershipCommand {
        @Option(
                names = "--from",
                paramLabel = BackupLocationOptions.LABEL,
                description = "the backups for what no disk holds")
        Optional<String> from = Optional.empty();

        @Option(
                names = "--cluster",
                paramLabel = "NAME",
                description = "whose backups to use (else: those with this cluster's certificate)")
        String cluster = "";

        @Override
        MembershipRequest request(JoinTarget target, Invocation invocation) {
            if (from.isEmpty() && !cluster.isEmpty()) {
                throw new CommandFailure(
                        Phrase.of("joining.command.clusterAlone"), CommandFailure.USAGE);
            }
            var options = new BackupLocationOptions();
            options.from = from.orElse("");
            options.cluster = cluster;
            return new MembershipRequest.Replace(
                    target, from.map(_ -> options.location(invocation)));
        }
    }
}
