package dev.pileus.model.members;

import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.PlacementKeys;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.VolumeSteps;
import dev.pileus.model.change.expected.ExpectedInstance;
import dev.pileus.model.change.expected.ExpectedMaintenance;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.change.readback.ResultReport.Verdict;
import dev.pileus.model.change.readback.UnknownResultException;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.forecast.VolumeMove;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.instances.move.ForcedRetry;
import dev.pileus.model.members.maintenance.MaintenanceEffects;
import dev.pileus.model.members.maintenance.MaintenanceRunner;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// The steps of a [RemovalPlan] that do not concern Ceph.
final class RemovalTasks {
    private RemovalTasks() {}

    record Carry(VolumeMove move, String target) implements Task {
        private static final Duration TIMEOUT = Duration.ofHours(6);

        @Override
        public void run(StepContext context) {
            VolumeSteps.move(context, move.pool(), move.volume(), target, TIMEOUT);
        }
    }

    record Evacuate(EvacuationForecast forecast) implements Task {
        @Override
        public List<Effect> effects(ClusterImage image) {
            return Stream.of(
                            MaintenanceEffects.beforeRemoval(forecast, image),
                            ForcedRetry.effects(forecast.shutdowns()))
                    .flatMap(List::stream)
                    .toList();
        }

        @Override
        public void run(StepContext context) {
            var readBack = context.readBack();

            // The member's status and the votes change again with the removal.
            var expected =
                    readBack.withBaselines(
                            ExpectedMaintenance.of(forecast, () -> Duration.ZERO, _ -> {}).stream()
                                    .filter(ExpectedInstance.class::isInstance)
                                    .toList());
            var result = new MaintenanceRunner(context, forecast, Progress.NONE).run();
            if (!result.isDone()) {
                var sentences = OutcomeTexts.of(result).stream().map(Remark::sentences).toList();
                throw new FailedException(new Phrase.Joined(" ", sentences));
            }
            readBack.expect(expected);
            // The instances can still return to the member, which its removal would prevent.
            if (!readBack.confirm().isAsPlanned()) {
                throw new FailedException(
                        Phrase.of("members.remove.unconfirmed", forecast.member()));
            }
            // The read-back only notes a stopped instance that has stayed, and knows no new one.
            var staying =
                    context.server().instances().list().stream()
                            .filter(instance -> instance.location().equals(forecast.member()))
                            .map(InstanceKey::of)
                            .toList();
            if (!staying.isEmpty()) {
                throw new FailedException(
                        RemovalRemarks.staying(forecast.member(), staying).sentences());
            }
        }
    }

    record Remove(String member, boolean force, Quorum after) implements Task, Expecting {
        @Override
        public List<Postcondition> postconditions() {
            return List.of(new ExpectedRemoval(member, after));
        }

        @Override
        public void run(StepContext context) {
            var server = context.server();
            try {
                server.members().remove(member, force);
            } catch (ClientException failure) {
                if (!failure.isOutcomeUnknown()) {
                    throw afterRefusal(server, failure);
                }
                // A removed member restarts its daemon at once, which can cut off its own answer.
                awaitAbsence(context, failure);
                if (!force) {
                    context.readBack().note(Phrase.of("members.remove.unanswered", member));
                }
            }
            // A member that is removed by force may be replaced, and then restored.
            if (!force) {
                PlacementKeys.afterRemoval(context, member);
            }
        }

        /// Returns `refusal` only if the member is still listed. A server also answers with an
        /// error if it has removed the member but could not reset it, if an earlier attempt took
        /// effect, or if the member was renamed. A missing name is therefore no success either.
        private RuntimeException afterRefusal(ServerApi server, ClientException refusal) {
            try {
                return ExpectedRemoval.isListed(server, member)
                        ? refusal
                        : unknown("members.remove.unlisted", refusal);
            } catch (ClientException _) {
                return unknown("members.remove.unread", refusal);
            }
        }

        /// Throws unless the member has left. The plan's own read-back checks the votes afterwards.
        private void awaitAbsence(StepContext context, ClientException lost) {
            var readBack = context.readBack().separate();
            readBack.expect(List.of(ExpectedRemoval.withoutVotes(member)));
            var verdict = readBack.confirm().verdict();
            if (verdict == Verdict.DIFFERS) {
                throw unknown("members.remove.listed", lost);
            }
            if (verdict == Verdict.NOT_CONFIRMED) {
                throw lost;
            }
        }

        private UnknownResultException unknown(String finding, ClientException cause) {
            return new UnknownResultException(Phrase.of(finding, member), cause);
        }
    }
}
