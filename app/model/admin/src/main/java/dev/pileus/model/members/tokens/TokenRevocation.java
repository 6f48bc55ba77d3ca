package dev.pileus.model.members.tokens;

import dev.pileus.api.Certificate;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.resources.stored.Stored;
import dev.pileus.model.resources.stored.StoredObjects;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Map;

/// Revokes the join token of a server that has not joined yet.
public record TokenRevocation(String name, StockCommands commands) implements StepPlan {
    @Override
    public String key() {
        return "join.revoke.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(name);
    }

    @Override
    public List<Step> steps() {
        return List.of(
                new Step(
                        name,
                        text("action"),
                        Phrase.verbatim(""),
                        commands.cluster("revoke-token", name),
                        new Revoke(name)));
    }

    /// Revokes a join token, and deletes its stored placement and any certificate left by a failed
    /// join; blocks.
    static void revoke(ServerApi server, String name) {
        server.joinTokens().revoke(name);
        // Deletes the certificate only if the server has not become a member meanwhile, since a
        // member needs it.
        if (server.members().list().stream().noneMatch(one -> one.serverName().equals(name))) {
            var trusted = server.certificates().list();
            JoinPlacement.in(server.server().get()).stream()
                    .filter(placement -> placement.name().equals(name))
                    .flatMap(placement -> placement.certificate(trusted).stream())
                    .forEach(left -> delete(server, left));
        }
        server.server().set(Map.of(JoinPlacement.key(name), ""));
    }

    /// Deletes a certificate; ignores 404, since the cluster may have deleted it already.
    private static void delete(ServerApi server, Certificate left) {
        try {
            server.certificates().delete(left.fingerprint());
        } catch (ClientException refusal) {
            if (!refusal.isNotFound()) {
                throw refusal;
            }
        }
    }

    public static Stored token(String name) {
        return StoredObjects.ifPresent(
                Phrase.of("stored.token", name),
                now ->
                        now.server().joinTokens().list().stream()
                                .anyMatch(token -> token.serverName().equals(name)));
    }

    private record Revoke(String name) implements Task, Expecting {
        @Override
        public void run(StepContext context) {
            revoke(context.server(), name);
        }

        @Override
        public List<Postcondition> postconditions() {
            return List.of(token(name).isGone());
        }
    }
}
