package dev.pileus.model.members;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.Project;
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
import dev.pileus.model.cluster.work.WorkRecord;
import dev.pileus.model.cluster.work.WorkRecords;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.resources.stored.StoredObjects;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;

/// Deletes the record of another console's job, so that other work may begin. A console that still
/// runs the job stops it within a minute.
@JsonTypeName("work.release")
public record ReleaseWorkRequest(String id) implements PlanRequest {
    @Override
    public Entity subject() {
        return new Entity.Console();
    }

    @Override
    public List<Need<?>> needs(ClusterImage image) {
        return List.of();
    }

    @Override
    public Footprint touches(PlanFacts facts) {
        return Footprint.of(Right.ADMINISTER, subject());
    }

    @Override
    public PlannedChange draft(PlanFacts facts) {
        var steps =
                WorkRecords.in(facts.image()).stream()
                        .filter(work -> work.id().equals(id))
                        .map(work -> step(work, facts));
        return new Plan(id, steps.toList());
    }

    private static StepPlan.Step step(WorkRecord work, PlanFacts facts) {
        return new StepPlan.Step(
                work.id(),
                Phrase.of("work.release.step", work.title()),
                work.attribution(),
                facts.commands().of("profile delete", work.profileName(), Project.DEFAULT),
                new Deletion(work.profileName()));
    }

    @Override
    public boolean plansRemainder() {
        return true;
    }

    private record Plan(String id, List<Step> steps) implements StepPlan {
        @Override
        public String key() {
            return "work.release.";
        }

        @Override
        public List<Object> arguments() {
            return List.of(id);
        }

        @Override
        public Optional<Phrase> acknowledgement() {
            return Optional.of(Phrase.of("work.release.acknowledgement"))
                    .filter(_ -> !steps.isEmpty());
        }
    }

    private record Deletion(String profile) implements Task, Expecting {
        @Override
        public void run(StepContext context) {
            context.server().profiles().delete(Project.DEFAULT, profile);
        }

        @Override
        public List<Postcondition> postconditions() {
            var subject = new Entity.Profile(Project.DEFAULT, profile);
            return List.of(StoredObjects.resource(ResourceKinds.PROFILE, subject).isGone());
        }
    }
}
