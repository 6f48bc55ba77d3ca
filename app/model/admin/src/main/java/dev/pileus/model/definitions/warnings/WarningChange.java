package dev.pileus.model.definitions.warnings;

import dev.pileus.api.Warning;
import dev.pileus.client.ClientException;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.resources.stored.StoredObjects;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/// A plan that acknowledges or deletes server warnings.
///
/// @param warnings the warnings that the change applies to
public record WarningChange(Kind kind, List<Target> warnings, StockCommands commands)
        implements StepPlan {
    public WarningChange {
        warnings = List.copyOf(warnings);
    }

    /// Whether the warnings are acknowledged or deleted.
    public enum Kind {
        ACKNOWLEDGE("acknowledge"),
        DELETE("delete");

        private final String verb;

        Kind(String verb) {
            this.verb = verb;
        }

        /// Returns whether this action would change the warning: any warning can be deleted, but
        /// only a new one acknowledged.
        public boolean appliesTo(Warning warning) {
            return this == DELETE || warning.status().equals("new");
        }
    }

    /// A warning without its counters, which change while a plan is shown.
    public record Target(String uuid, String type, String location, boolean resolved) {}

    /// Returns the plan for those of the named warnings that exist and would change.
    public static WarningChange of(
            Kind kind, Collection<String> uuids, ClusterImage image, StockCommands commands) {
        var wanted = Set.copyOf(uuids);
        var targets =
                image.warnings().stream()
                        .filter(warning ->
                                wanted.contains(warning.uuid()) && kind.appliesTo(warning))
                        .map(warning ->
                                new Target(
                                        warning.uuid(),
                                        warning.type(),
                                        warning.location(),
                                        warning.status().equals("resolved")))
                        .sorted(
                                Comparator.comparing(Target::type)
                                        .thenComparing(Target::location)
                                        .thenComparing(Target::uuid))
                        .toList();
        return new WarningChange(kind, targets, commands);
    }

    @Override
    public String key() {
        return kind == Kind.DELETE ? "warnings.delete." : "warnings.acknowledge.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(warnings.size());
    }

    @Override
    public List<Step> steps() {
        return warnings.stream()
                .map(warning ->
                        new Step(
                                warning.type(),
                                text("action"),
                                Phrase.verbatim(warning.location()),
                                commands.of("warning " + kind.verb, warning.uuid(), ""),
                                new Request(kind, warning.uuid())))
                .toList();
    }

    @Override
    public String effectHead() {
        return "views.column.location";
    }

    @Override
    public boolean goesOnAfterFailure() {
        return true;
    }

    /// Warns when a deletion hides a problem that the server has not seen resolved.
    @Override
    public List<Remark> cautions() {
        return kind == Kind.DELETE && !warnings.stream().allMatch(Target::resolved)
                ? List.of(
                        new Remark(
                                Tone.CAUTION,
                                Phrase.of("warnings.unresolved"),
                                Phrase.of("warnings.unresolved.detail")))
                : List.of();
    }

    private record Request(Kind kind, String uuid) implements Task, Expecting {
        /// Acknowledges or deletes the warning. Ignores 404, since servers delete resolved warnings
        /// by themselves.
        @Override
        public void run(StepContext context) {
            var server = context.server();
            try {
                switch (kind) {
                    case ACKNOWLEDGE -> server.warnings().acknowledge(uuid);
                    case DELETE -> server.warnings().delete(uuid);
                }
            } catch (ClientException refusal) {
                if (!refusal.isNotFound()) {
                    throw refusal;
                }
            }
        }

        @Override
        public List<Postcondition> postconditions() {
            var name =
                    Phrase.of(kind == Kind.DELETE ? "stored.warning" : "stored.newWarning", uuid);
            return List.of(
                    StoredObjects.ifPresent(
                                    name,
                                    now ->
                                            now.shared(server -> server.warnings().list()).stream()
                                                    .anyMatch(one ->
                                                            one.uuid().equals(uuid)
                                                                    && kind.appliesTo(one)))
                            .isGone());
        }
    }
}
