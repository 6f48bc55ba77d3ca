package dev.pileus.model.join.run;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Operation;
import dev.pileus.api.Server;
import dev.pileus.base.Retry;
import dev.pileus.client.Endpoint;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.Sources;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.join.server.JoiningServer;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/// What all steps of one join or replacement share. Methods block.
///
/// @param cluster as it was when the plan was made
public record JoinRun(
        Sources sources, ClusterImage cluster, JoinJournal journal, JoinIntent intent) {
    /// Limits one operation on an instance.
    static final Duration OPERATION_TIMEOUT = Duration.ofMinutes(30);

    /// Waits for a server or the cluster to settle after a change of members.
    static final Retry SETTLING = Retry.every(Duration.ofMillis(500)).within(Duration.ofMinutes(2));

    String name() {
        return intent.name();
    }

    void reach(JoinJournal.Stage stage) {
        journal.write(stage, intent);
    }

    /// Opens the server before its join; the caller closes it.
    ClusterConnection openServer() {
        return intent.target().server().openStandalone(sources);
    }

    /// Works on the server after its join. Over the network, it then has the cluster's certificate
    /// and trusts the cluster's clients.
    void onMember(Consumer<ServerApi> work) {
        var server = intent.target().server();
        if (server.endpoint(sources) instanceof Endpoint.Https address) {
            work.accept(identified(sources.connection().api().only(address)));
            return;
        }
        try (var opened = server.open(sources)) {
            work.accept(identified(opened.api()));
        }
    }

    private ServerApi identified(ServerApi server) {
        if (!SETTLING.until(
                () -> Reads.attempt(server.server()::get).filter(this::isOfMember).isPresent())) {
            throw new FailedException(
                    Phrase.of(
                            "joining.run.notMember",
                            intent.target().server().connection(),
                            name()));
        }
        return server;
    }

    private boolean isOfMember(Server answer) {
        return answer.environment().serverName().equals(name())
                && answer.environment()
                        .certificateFingerprint()
                        .equals(cluster.server().environment().certificateFingerprint());
    }

    /// Returns the member of this name, if the cluster lists one.
    Optional<ClusterMember> listed() {
        return sources.connection().api().members().list().stream()
                .filter(member -> member.serverName().equals(name()))
                .findFirst();
    }

    /// Waits for the end of a join that a killed console has left running on a server.
    public static void awaitEarlierJoin(JoiningServer server, Sources sources) {
        try (var opened = server.open(sources)) {
            SETTLING.until(() -> !Reads.attempt(() -> isJoining(opened.api())).orElse(false));
        } catch (FailedException joined) {
            // Over the network, a server that has joined no longer opens with its own certificate.
        }
    }

    /// Returns whether a server is carrying out a join, whichever client has asked for it.
    static boolean isJoining(ServerApi server) {
        return server.operations().list().stream().anyMatch(JoinRun::isRunningJoin);
    }

    private static boolean isRunningJoin(Operation operation) {
        return !operation.isFinished() && operation.description().startsWith("Joining cluster");
    }
}
