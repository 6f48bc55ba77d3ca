package dev.pileus.model.join.server;

import dev.pileus.api.JoinToken;
import dev.pileus.api.MemberConfigKey;
import dev.pileus.client.Accepted;
import dev.pileus.client.ClientException;
import dev.pileus.client.ClusterCalls.ClusterJoin;
import dev.pileus.client.Failure;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.OperationEnd;
import dev.pileus.model.change.OperationWatch;
import dev.pileus.model.text.Phrase;
import dev.pileus.trust.Fingerprint;
import java.time.Duration;
import java.util.List;

/// Asks a server to join a cluster, and finds out how that has ended.
///
/// @param server the joining server
/// @param timeout limits the wait for the server's operation
public record JoinSender(ServerApi server, JoinToken token, Duration timeout) {
    /// What the joining server has told of its join.
    public sealed interface End {
        record Joined() implements End {}

        /// The server has rejected the join or given it up. Only then is it safe to clean up.
        record Refused(Phrase why) implements End {}

        /// The request has failed in another way, the join was cancelled, or the server has
        /// forgotten it and is still standalone.
        record BrokenOff(Phrase why) implements End {}

        /// The join may have begun, and may still succeed.
        record Unconfirmed(Phrase why) implements End {}
    }

    /// Sends the request, and blocks until the join has ended or the timeout has passed.
    ///
    /// @param address where the members will reach the server, with the port
    /// @param contact the address of the member that the server asks
    /// @param certificate the cluster certificate, in PEM format
    public End send(
            String address, String contact, String certificate, List<MemberConfigKey> config) {
        var request =
                new ClusterJoin(
                        token.serverName(), address, contact, certificate, token.encode(), config);
        Accepted accepted;
        try {
            accepted = server.cluster().join(request);
        } catch (ClientException failure) {
            var why = ErrorTexts.of(failure);
            if (OperationWatch.isRejection(failure)) {
                return new End.Refused(why);
            }
            return isAnswerLost(failure.failure())
                    ? new End.Unconfirmed(why)
                    : new End.BrokenOff(why);
        }
        return accepted instanceof Accepted.Running(var operation)
                ? judge(new OperationWatch(server, operation).await(timeout))
                : new End.Joined();
    }

    /// Returns whether the server may have received the request, and begun to join.
    private static boolean isAnswerLost(Failure failure) {
        return failure instanceof Failure.NoAnswer
                || failure instanceof Failure.ConnectionLost
                || failure instanceof Failure.Unreadable
                || failure instanceof Failure.Interrupted;
    }

    End judge(OperationEnd end) {
        return switch (end) {
            case OperationEnd.Done _ -> new End.Joined();
            case OperationEnd.Failed _ -> new End.Refused(end.problem().orElseThrow());
            case OperationEnd.Cancelled _ -> new End.BrokenOff(end.problem().orElseThrow());
            case OperationEnd.TimedOut _ ->
                    new End.Unconfirmed(Phrase.of("join.here.late", timeout));
            case OperationEnd.Lost(var cause, _) ->
                    afterLosing(cause.failure(), ErrorTexts.of(cause));
            case OperationEnd.Forgotten _ -> askServer();
        };
    }

    private End askServer() {
        try {
            return server.cluster().get().enabled()
                    ? new End.Joined()
                    : new End.BrokenOff(Phrase.of("join.here.forgotten"));
        } catch (ClientException lost) {
            return afterLosing(lost.failure(), ErrorTexts.of(lost));
        }
    }

    /// Judges a request that has failed during the join. A joining server is expected to switch to
    /// the cluster's certificate; any other failure leaves the join unconfirmed.
    End afterLosing(Failure failure, Phrase why) {
        return failure instanceof Failure.UntrustedServer untrusted
                        && Fingerprint.of(untrusted.presented())
                                .hex()
                                .equalsIgnoreCase(token.fingerprint())
                ? new End.Joined()
                : new End.Unconfirmed(why);
    }
}
