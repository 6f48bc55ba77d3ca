package dev.pileus.model.members;

import static dev.pileus.model.members.StoredSession.COMMANDS;

import dev.pileus.client.ServerApi;
import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.members.tokens.TokenRevocation;
import dev.pileus.model.settings.access.ClientRestriction;
import dev.pileus.model.settings.access.ClientRevocation;
import dev.pileus.model.settings.access.ClientScope;
import dev.pileus.model.settings.access.OpenToken;
import dev.pileus.model.settings.access.TrustTokenPlan;
import dev.pileus.model.settings.access.TrustTokenRevocation;
import dev.pileus.model.text.Phrase;
import dev.pileus.testkit.RealCluster;
import java.util.List;

/// Tokens and trusted clients, for [StoredResultsIT].
record StoredAccessCases(StoredSession session, LiveRequests console, ServerApi server) {

    StoredAccessCases(StoredSession session) {
        this(session, session.console(), session.console().client);
    }

    void tokens() {
        session.run(
                new TrustTokenPlan(
                        "laptop",
                        ClientScope.only(List.of("default")),
                        Phrase.verbatim(""),
                        List.of(),
                        List.of(),
                        COMMANDS));
        var token =
                OpenToken.in(console.awaitImage(image -> !OpenToken.in(image).isEmpty()))
                        .getFirst();
        session.run(new TrustTokenRevocation(token.operation(), "laptop", List.of(), COMMANDS));
        server.joinTokens().create("m2");
        session.run(new TokenRevocation("m2", COMMANDS));
    }

    /// A console that gives up its own rights can no longer read the result.
    void ownAccess(RealCluster cluster) throws Exception {
        for (boolean revokes : List.of(false, true)) {
            try (var own = new LiveRequests(Peers.overHttps(cluster, "m1"))) {
                var fingerprint = own.client.certificate().orElseThrow().hex();
                var change =
                        new ClientRestriction.Change(
                                fingerprint,
                                ClientScope.FULL,
                                ClientScope.only(List.of("default")));
                new StoredSession(own, session.softly())
                        .run(
                                revokes
                                        ? new ClientRevocation(
                                                fingerprint,
                                                "test",
                                                true,
                                                List.of(),
                                                List.of(),
                                                COMMANDS)
                                        : new ClientRestriction(
                                                change, "test", true, List.of(), List.of(),
                                                COMMANDS));
                if (!revokes) {
                    session.run(
                            new ClientRevocation(
                                    fingerprint, "test", false, List.of(), List.of(), COMMANDS));
                }
            }
        }
    }
}
