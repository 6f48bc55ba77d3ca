package dev.pileus.model.join.run;

import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.expected.ExpectedInstance;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.instances.mover.InstanceWork;
import dev.pileus.model.join.check.DataChecks;
import dev.pileus.model.resources.stored.StoredObjects;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Map;

/// The steps that take an instance on shared storage past its member's removal, and that start what
/// ran.
public final class InstanceReturn {
    private InstanceReturn() {}

    /// Moves an instance's record from the dead member to another one, where it stays stopped.
    public record Rescue(JoinRun run, InstanceKey instance) implements Task, Expecting {
        @Override
        public void run(StepContext context) {
            var dead =
                    run.listed()
                            .filter(member ->
                                    !MembershipTasks.hasReturned(context.server(), member))
                            .orElseThrow(
                                    () -> new FailedException(Phrase.of("joining.run.changed")));
            new InstanceWork(context)
                    .move(instance, DataChecks.rescuer(run.cluster(), dead).orElseThrow());
        }

        @Override
        public List<Postcondition> postconditions() {
            return List.of(StoredObjects.instance(instance).exists());
        }
    }

    /// Moves a rescued instance to the new member, unless it has been started meanwhile.
    public record MoveBack(InstanceKey instance, String member) implements Task {
        @Override
        public void run(StepContext context) {
            var found = new InstanceWork(context).read(instance);
            if (!found.location().equals(member)) {
                if (found.isUp()) {
                    context.readBack()
                            .note(
                                    Phrase.of(
                                            "joining.result.runsElsewhere",
                                            instance.title(),
                                            found.location()));
                    return;
                }
                new InstanceWork(context).move(instance, member);
            }
            context.readBack()
                    .expect(
                            List.of(
                                    StoredObjects.instance(instance)
                                            .has(Map.of("location", member))));
        }
    }

    /// Starts an instance unless it runs.
    public record Start(InstanceKey instance) implements Task, Expecting {
        @Override
        public void run(StepContext context) {
            if (!new InstanceWork(context).read(instance).isUp()) {
                new InstanceWork(context).start(instance);
            }
        }

        @Override
        public List<Postcondition> postconditions() {
            return List.of(ExpectedInstance.running(instance, false));
        }
    }
}
