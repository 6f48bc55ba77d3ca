package dev.pileus.cli.sandbox;

import dev.pileus.api.ClusterGroup;
import dev.pileus.api.ClusterMember;
import dev.pileus.api.Operation;
import dev.pileus.api.TrustToken;
import dev.pileus.base.Retry;
import dev.pileus.cli.base.CommandException;
import dev.pileus.cli.sandbox.SandboxFolder.SandboxMember;
import dev.pileus.client.Accepted;
import dev.pileus.client.ClientException;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.ClusterCalls.ClusterJoin;
import dev.pileus.client.Failure;
import dev.pileus.client.OperationCalls.OperationOutcome;
import dev.pileus.client.ServerClient;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Forms a cluster from running members as an administrator would: bootstraps the first, then joins
/// each other one with its own token. Existing cluster members are skipped; any of them may issue
/// the tokens, since the first may have been removed.
final class SandboxFormation {
    private static final Duration READY = Duration.ofSeconds(60);
    private static final Duration JOINED = Duration.ofSeconds(90);
    private static final Duration SETTLED = Duration.ofSeconds(30);

    /// The number of members that hold a database replica by default: three voters and two
    /// stand-bys.
    private static final int HOLDERS = 5;

    private static final List<String> DOMAINS = List.of("rack-a", "rack-b", "rack-c");
    private static final List<String> GROUPS = List.of("web", "data");

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final List<SandboxMember> members;
    private final Consumer<String> progress;

    SandboxFormation(List<SandboxMember> members, Consumer<String> progress) {
        this.members = List.copyOf(members);
        this.progress = progress;
    }

    /// Waits for the daemons, bootstraps the cluster if there is none, and joins the members that
    /// are not in it yet.
    ///
    /// @param prepare called on a new cluster while it has one member, when writes are cheapest
    void form(Consumer<ServerClient> prepare) {
        members.forEach(SandboxFormation::awaitReady);
        try {
            var clustered = members.stream().filter(SandboxFormation::isClustered).toList();
            var missing = new ArrayList<>(members);
            missing.removeAll(clustered);
            var newcomers = List.copyOf(missing);
            var host =
                    clustered.isEmpty()
                            ? bootstrap(missing.removeFirst(), prepare)
                            : awaitHost(clustered);
            for (var member : missing) {
                join(host, member);
            }
            // The newest members are taking up their roles, which may cost an election.
            polling("the members look for a leader")
                    .run(
                            () -> assignDomainsAndGroups(newcomers, host),
                            ClientException.class,
                            e -> e.isRefusal(HttpURLConnection.HTTP_UNAVAILABLE));
        } catch (ClientException e) {
            throw new CommandException("the cluster cannot be formed: " + e.getMessage(), e);
        }
    }

    private SandboxMember bootstrap(SandboxMember first, Consumer<ServerClient> prepare) {
        progress.accept("Forming the cluster on " + first.name() + " ...");
        try (var client = open(first)) {
            var server = client.server().get("");
            client.server()
                    .change(
                            server,
                            Map.of(
                                    "core.https_address",
                                    first.address(),
                                    TrustToken.EXPIRY_KEY,
                                    TrustToken.DEFAULT_EXPIRY),
                            "");
            await(client, client.cluster().bootstrap(first.name()), first);
            prepare.accept(client);
        }
        return first;
    }

    /// Spreads new members over three failure domains and two groups, so that the console's cluster
    /// map has something to show.
    private void assignDomainsAndGroups(List<SandboxMember> newcomers, SandboxMember host) {
        if (newcomers.isEmpty()) {
            return;
        }
        try (var client = open(host)) {
            var groups = client.groups().list().stream().map(ClusterGroup::name).toList();
            GROUPS.stream()
                    .filter(name -> !groups.contains(name))
                    .forEach(name -> client.groups().create(name, "", List.of()));
            for (var newcomer : newcomers) {
                var number = members.indexOf(newcomer);
                client.members()
                        .change(
                                newcomer.name(),
                                present ->
                                        present.withFailureDomain(
                                                        DOMAINS.get(number % DOMAINS.size()))
                                                .withGroups(
                                                        List.of(
                                                                "default",
                                                                GROUPS.get(
                                                                        number % GROUPS.size()))));
            }
        }
    }

    /// Waits until one of the clustered members knows a leader, and returns it as the member to
    /// join through. Being clustered is not enough, since a force-removed member also reports that.
    private static SandboxMember awaitHost(List<SandboxMember> clustered) {
        return polling("the members look for a leader")
                .poll(
                        () -> clustered.stream().filter(SandboxFormation::knowsLeader).findFirst(),
                        Optional::isPresent)
                .orElseThrow(
                        () -> new CommandException("the members of the sandbox find no leader"));
    }

    private static Retry polling(String activity) {
        return Retry.every(POLL_INTERVAL)
                .within(READY)
                .onInterrupt(() -> new CommandException("interrupted while " + activity));
    }

    /// Waits for the leader to assign the database roles; until then, stopping a member may stop
    /// the only replica. Gives up silently after 30 s, since the configuration may ask for fewer
    /// replicas.
    void awaitRoles(ServerClient client) {
        Retry.every(POLL_INTERVAL)
                .within(SETTLED)
                .until(() -> holders(client) >= Math.min(members.size(), HOLDERS));
    }

    private static long holders(ServerClient client) {
        try {
            return client.members().list().stream()
                    .filter(member -> member.isVoter() || member.isStandby())
                    .count();
        } catch (ClientException notNow) {
            return 0;
        }
    }

    static boolean isClustered(SandboxMember member) {
        try (var client = open(member)) {
            return client.cluster().get().enabled();
        }
    }

    private static boolean knowsLeader(SandboxMember member) {
        try (var client = open(member)) {
            return client.members().list().stream().anyMatch(ClusterMember::isLeader);
        } catch (ClientException notNow) {
            return false;
        }
    }

    private void join(SandboxMember host, SandboxMember member) {
        progress.accept(member.name() + " joins ...");
        try (var cluster = open(host);
                var joiner = open(member)) {
            var token = cluster.joinTokens().create(member.name());
            var certificate = cluster.server().get().environment().certificate();
            var join =
                    new ClusterJoin(
                            member.name(),
                            member.address(),
                            host.address(),
                            certificate,
                            token.encode(),
                            List.of());
            await(joiner, joiner.cluster().join(join), member);
        }
    }

    static void awaitReady(SandboxMember member) {
        try (var client = open(member)) {
            polling(member.name() + " starts")
                    .run(
                            client.server()::get,
                            ClientException.class,
                            e ->
                                    new MemberProcess(member).isRunning()
                                            && mayBeStarting(e.failure()));
        } catch (ClientException e) {
            throw notReady(member, e);
        }
    }

    private static boolean mayBeStarting(Failure failure) {
        return switch (failure) {
            case Failure.Unreachable(var reason, var detail) ->
                    reason != Failure.Unreachable.Reason.SOCKET_FORBIDDEN;
            case Failure.NoAnswer silent -> true;
            case Failure.ConnectionLost lost -> true;
            case Failure.Refused(int status, String text) -> status == 503;
            default -> false;
        };
    }

    private static CommandException notReady(SandboxMember member, ClientException cause) {
        return new CommandException(
                "%s does not start (%s). The end of %s:%n%s"
                        .formatted(
                                member.name(),
                                cause.getMessage(),
                                member.log(),
                                new MemberProcess(member).logTail()),
                cause);
    }

    private static void await(ServerClient client, Accepted accepted, SandboxMember member) {
        if (accepted instanceof Accepted.Running(Operation operation)
                && client.operations().await(operation, JOINED)
                        instanceof OperationOutcome.Failed(var ended, var words)) {
            throw new CommandException(member.name() + ": " + words);
        }
    }

    private static ServerClient open(SandboxMember member) {
        return ServerClient.open(ClientSettings.unix(member.socket()));
    }
}
