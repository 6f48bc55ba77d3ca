package dev.pileus.model.instances.mover;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Right;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.move.MoveMark;
import dev.pileus.model.resources.stored.StoredObjects;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Ends the move of an instance that a console has begun and not ended: completes it, or takes it
/// back.
@JsonTypeName("instance.finish-move")
public record FinishMoveRequest(InstanceKey instance) implements PlanRequest {
    @Override
    public Entity subject() {
        return new Entity.Instance(instance.project(), instance.name());
    }

    @Override
    public List<Need<?>> needs(ClusterImage image) {
        return List.of();
    }

    /// Occupies no member: a rolling run that holds one may be waiting for just this.
    @Override
    public Footprint touches(PlanFacts facts) {
        return Footprint.of(Right.EDIT, subject()).and(Right.POWER, subject());
    }

    @Override
    public PlannedChange draft(PlanFacts facts) {
        var image = facts.image();
        var endings =
                MoveMark.all(image.instances()).stream()
                        .filter(mark -> mark.fellows().contains(instance))
                        .map(mark ->
                                new Ending(
                                        mark,
                                        hasArrived(mark, image),
                                        mark.isAbandoned(image.takenAt())));
        return new Plan(instance, endings.toList());
    }

    /// Returns whether the instances of a move are on its target, so that it will be completed.
    public static boolean hasArrived(MoveMark mark, ClusterImage image) {
        return mark.fellows().stream()
                .allMatch(key ->
                        image.instance(key)
                                .filter(found -> found.location().equals(mark.to()))
                                .isPresent());
    }

    @Override
    public boolean plansRemainder() {
        return true;
    }

    private record Plan(InstanceKey instance, List<Ending> endings) implements StepPlan {
        @Override
        public String key() {
            return "move.finish.";
        }

        @Override
        public List<Object> arguments() {
            return List.of(instance.title());
        }

        @Override
        public List<Step> steps() {
            return endings.stream().map(Ending::step).toList();
        }

        /// Another computer's console may only be slow.
        @Override
        public Optional<Phrase> acknowledgement() {
            return endings.stream()
                    .filter(ending -> !ending.abandoned())
                    .findFirst()
                    .map(ending -> Phrase.of("move.finish.acknowledgement", ending.mark().owner()));
        }

        @Override
        public boolean isNoticed() {
            return true;
        }
    }

    private record Ending(MoveMark mark, boolean arrived, boolean abandoned)
            implements Task, Expecting {
        StepPlan.Step step() {
            var key = arrived ? "move.finish.complete" : "move.finish.back";
            return new StepPlan.Step(
                    mark.fellows().stream()
                            .map(InstanceKey::title)
                            .collect(Collectors.joining(", ")),
                    Phrase.of(key),
                    Phrase.of(key + ".effect", mark.from(), mark.to()),
                    "",
                    this);
        }

        @Override
        public void run(StepContext context) {
            new Settlement(context, mark).finish();
        }

        @Override
        public List<Postcondition> postconditions() {
            return mark.fellows().stream()
                    .map(key -> StoredObjects.instance(key).exists())
                    .toList();
        }
    }
}
