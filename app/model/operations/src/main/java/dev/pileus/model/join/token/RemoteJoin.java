package dev.pileus.model.join.token;

import dev.pileus.api.JoinToken;
import dev.pileus.api.MemberConfigKey;
import dev.pileus.api.StoragePool;
import dev.pileus.client.ClientException;
import dev.pileus.client.ClientRoute;
import dev.pileus.client.HostAddress;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.OpeningTexts;
import dev.pileus.model.connections.Resolution;
import dev.pileus.model.connections.Route;
import dev.pileus.model.connections.Target;
import dev.pileus.model.join.server.JoinSender;
import dev.pileus.model.join.server.JoinSender.End;
import dev.pileus.model.repair.AnsweringMembers;
import dev.pileus.model.repair.AnsweringMembers.DatabaseMember;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Joins a server to the cluster through that server's API, as the stock client would when run on
/// it.
///
/// @param certificate the cluster certificate, in PEM format
public record RemoteJoin(Connector connector, String certificate) {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /// Returns whether the text is a host name or an IP address, with or without a port.
    public static boolean isAddress(String text) {
        return HostAddress.tryParse(text).isPresent();
    }

    /// Why a server has not joined, or is not known to have joined.
    public record Problem(Phrase why, Kind kind) {
        /// Whether the join has failed, was withheld to protect data, or has an unknown outcome.
        public enum Kind {
            FAILED,
            /// The join has not begun, because it would erase the server's data.
            HOLDS_DATA,
            /// The join may have begun, and its end was not seen.
            UNCONFIRMED
        }

        static Optional<Problem> of(End end) {
            return switch (end) {
                case End.Joined _ -> Optional.empty();
                case End.Refused(var why) -> problem(why);
                case End.BrokenOff(var why) -> problem(why);
                case End.Unconfirmed(var why) -> Optional.of(new Problem(why, Kind.UNCONFIRMED));
            };
        }
    }

    /// Joins the server; blocks until the join ends, waiting up to 10 minutes for its operation.
    ///
    /// @param route the cluster's, which also leads to a server that has no saved connection
    /// @param clears whether the user has accepted the loss of the server's existing data
    /// @param where the socket path, connection name or address of the server
    /// @param address where the other members will reach it; the default port is added if missing
    /// @return the problem; empty if no failure was seen
    Optional<Problem> run(
            ClientRoute route,
            String where,
            String address,
            JoinToken token,
            List<MemberConfigKey> config,
            boolean clears) {
        var resolution = resolve(where);
        if (!(resolution instanceof Resolution.Found(var connection, var origin))) {
            return problem(new Phrase.Told(messages -> new OpeningTexts(messages).of(resolution)));
        }
        if (connection.mark().readOnly()) {
            return problem(Phrase.of("join.here.readOnly", connection.name()));
        }
        var routed =
                origin == Resolution.Origin.SAVED ? connector : connector.via(Route.beside(route));
        var opening = routed.open(connection);
        if (!(opening instanceof Opening.Opened(var opened))) {
            return problem(new Phrase.Told(messages -> new OpeningTexts(messages).of(opening)));
        }
        try (opened) {
            var held = clears ? "" : held(opened.api());
            return held.isEmpty()
                    ? join(route, opened.api(), address, token, config)
                    : Optional.of(
                            new Problem(
                                    Phrase.of("join.here.held", held), Problem.Kind.HOLDS_DATA));
        } catch (ClientException refused) {
            return problem(ErrorTexts.of(refused));
        }
    }

    private static Optional<Problem> problem(Phrase why) {
        return Optional.of(new Problem(why, Problem.Kind.FAILED));
    }

    /// Lists the storage pools and volumes that the server would lose by joining.
    private static String held(ServerApi server) {
        var pools = server.storagePools().list().stream().map(StoragePool::name).toList();
        var volumes =
                pools.stream()
                        .flatMap(pool ->
                                server.volumes().listAll(pool).stream()
                                        .map(volume -> pool + "/" + volume.name()));
        return Stream.concat(pools.stream(), volumes).collect(Collectors.joining(", "));
    }

    /// Resolves a socket path, the name of a saved connection or remote, or an address.
    private Resolution resolve(String where) {
        if (where.startsWith("/")) {
            return connector.find(Target.parse("unix:" + where));
        }
        var resolution = connector.find(Target.parse(where));
        return resolution instanceof Resolution.UnknownName
                ? connector.find(Target.parse("https://" + where))
                : resolution;
    }

    /// Returns the first address in the token that responds, since a member may have gone offline;
    /// the first address if none does.
    private static String answering(ClientRoute route, JoinToken token) {
        var members =
                token.addresses().stream()
                        .map(address ->
                                new DatabaseMember(
                                        address, "https://" + address, "", Optional.empty()))
                        .toList();
        var present = AnsweringMembers.probeOver(route, members).certificates();
        return token.addresses().stream()
                .filter(present::containsKey)
                .findFirst()
                .orElse(token.addresses().getFirst());
    }

    private Optional<Problem> join(
            ClientRoute route,
            ServerApi server,
            String address,
            JoinToken token,
            List<MemberConfigKey> config) {
        if (server.cluster().get().enabled()) {
            return problem(Phrase.of("join.here.clustered"));
        }
        var end =
                new JoinSender(server, token, TIMEOUT)
                        .send(
                                HostAddress.parse(address).toString(),
                                answering(route, token),
                                certificate,
                                config);
        return Problem.of(end);
    }
}
