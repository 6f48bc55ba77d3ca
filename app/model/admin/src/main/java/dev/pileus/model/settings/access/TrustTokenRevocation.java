package dev.pileus.model.settings.access;

import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;

/// The plan that revokes a trust token. A token that no longer exists counts as an error, not a
/// success, since a client may have used it.
public record TrustTokenRevocation(
        String operation, String name, List<Remark> obstacles, StockCommands commands)
        implements StepPlan {

    public TrustTokenRevocation {
        obstacles = List.copyOf(obstacles);
    }

    public static TrustTokenRevocation of(
            ClusterImage image, String operation, String name, StockCommands commands) {
        return new TrustTokenRevocation(
                operation,
                name,
                OpenToken.find(image, operation).isPresent() ? List.of() : List.of(gone(name)),
                commands);
    }

    private static Remark gone(String name) {
        return AccessTexts.remark(Tone.DANGER, "tokenGone", name);
    }

    @Override
    public String key() {
        return "access.revokeToken.";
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
                        commands.of("config trust revoke-token", name, ""),
                        new Cancel(operation, name)));
    }

    private record Cancel(String operation, String name) implements Task, Expecting {

        @Override
        public void run(StepContext context) {
            var server = context.server();
            if (server.operations().list().stream()
                    .noneMatch(one -> one.id().equals(operation) && !one.isFinished())) {
                throw new FailedException(gone(name).headline(), gone(name).detail());
            }
            server.operations().cancel(operation);
        }

        @Override
        public List<Postcondition> postconditions() {
            return List.of(
                    StoredTrust.token(name, token -> token.operation().equals(operation)).isGone());
        }
    }
}
