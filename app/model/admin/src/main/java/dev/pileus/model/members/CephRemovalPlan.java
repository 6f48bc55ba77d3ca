package dev.pileus.model.members;

import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.cloud.CephServices;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.removal.CephRemoval;
import dev.pileus.cloud.removal.RemovalCheck;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.StepPlan.Step;
import dev.pileus.model.change.Task;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.NoticeWords;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Set;

/// The part of a member's removal that takes it out of the Pileus-managed Ceph cluster.
public sealed interface CephRemovalPlan {
    /// The member is not part of a Pileus-managed Ceph cluster.
    record None() implements CephRemovalPlan {}

    /// Ceph's state has not been checked, which blocks the member's removal.
    ///
    /// @param why the reason; may be an empty text
    record Unasked(String member, Phrase why) implements CephRemovalPlan {
        @Override
        public List<Remark> obstacles() {
            return List.of(
                    new Remark(Tone.DANGER, Phrase.of("members.remove.ceph.unasked", member), why));
        }
    }

    /// The result of checking with Ceph whether the member can be removed. Each step checks again
    /// before it changes anything.
    record Checked(String member, RemovalCheck check, CephServices services)
            implements CephRemovalPlan {
        @Override
        public List<Remark> obstacles() {
            var errors = check.notices().stream().filter(Notice::isError).toList();
            return errors.isEmpty()
                    ? List.of()
                    : List.of(
                            new Remark(
                                    Tone.DANGER,
                                    Phrase.of("members.remove.ceph.refused", member),
                                    NoticeWords.of(errors)));
        }

        @Override
        public List<Remark> cautions() {
            return check.notices().stream()
                    .filter(notice -> !notice.isError())
                    .map(notice ->
                            new Remark(
                                    notice.level() == Notice.Level.WARNING
                                            ? Tone.CAUTION
                                            : Tone.NEUTRAL,
                                    NoticeWords.of(notice)))
                    .toList();
        }

        @Override
        public List<Step> steps(boolean force) {
            return check.steps().stream().map(step -> step(step, force)).toList();
        }

        private Step step(CephRemoval.Step step, boolean force) {
            var key = "members.remove.ceph." + step.name();
            var effect =
                    step == CephRemoval.Step.HAND_OVER && check.successors().isEmpty()
                            ? Phrase.of("members.remove.ceph.noSuccessor")
                            : Phrase.of(key + ".effect");
            var part = new Part(member, step, services, force);
            return new Step(member, Phrase.of(key), effect, "", part);
        }

        @Override
        public List<Remark> verdicts() {
            return check.isRefused()
                    ? List.of()
                    : List.of(
                            new Remark(
                                    Tone.ACCENT,
                                    Phrase.of(
                                            "members.remove.ceph.verdict", member, check.osds())));
        }

        @Override
        public PlanSheet.Row row(Step step, Messages messages) {
            var part = ((Part) step.task()).step();
            var key = "members.remove.ceph." + part.name();
            return new PlanSheet.Row(
                    step,
                    messages.text(key + ".subject"),
                    messages.text(key + ".action"),
                    part == CephRemoval.Step.HAND_OVER ? String.join(", ", check.successors()) : "",
                    messages.text(step.effect()),
                    "",
                    part == CephRemoval.Step.HAND_OVER && check.losesMonitor()
                            ? Tone.CAUTION
                            : Tone.OK);
        }
    }

    /// Checks with Ceph whether a member that takes part in it can be removed. Blocks; a failure of
    /// Ceph or the cluster is returned as `Unasked`, not thrown.
    static CephRemovalPlan ask(
            ServerApi server, CephServices services, ClusterImage image, String member) {
        if (image.member(member).filter(MemberImage::hasManagedCeph).isEmpty()) {
            return new None();
        }
        try {
            return new Checked(member, CephRemoval.of(server, services, member).check(), services);
        } catch (CloudException e) {
            return new Unasked(member, NoticeWords.of(e.notice()));
        } catch (ClientException e) {
            return new Unasked(member, ErrorTexts.of(e));
        }
    }

    /// Returns this plan if it was made for the given member and still applies; otherwise `None`
    /// for a member without Ceph, or `Unasked`.
    default CephRemovalPlan about(ClusterImage image, String member) {
        if (image.member(member).filter(MemberImage::hasManagedCeph).isEmpty()) {
            return new None();
        }
        boolean fits =
                switch (this) {
                    case None() -> false;
                    case Unasked(var asked, _) -> asked.equals(member);
                    case Checked(var asked, var check, _) ->
                            asked.equals(member) && !check.equals(RemovalCheck.NOTHING);
                };
        return fits ? this : new Unasked(member, Phrase.verbatim(""));
    }

    default List<Remark> obstacles() {
        return List.of();
    }

    default List<Remark> cautions() {
        return List.of();
    }

    default List<Remark> verdicts() {
        return List.of();
    }

    /// Returns the steps that take the member out of Ceph.
    ///
    /// @param force whether the member is lost for good, with its instances
    default List<Step> steps(boolean force) {
        return List.of();
    }

    /// Returns the plan dialog's table row for one Ceph removal step.
    default PlanSheet.Row row(Step step, Messages messages) {
        return step.row(messages);
    }

    /// Returns whether the first unfinished step of a member's removal is one of the Ceph steps.
    default boolean isBrokenOff(List<Step> all, Set<Step> done) {
        return all.stream()
                .filter(step -> !done.contains(step))
                .limit(1)
                .anyMatch(step -> step.task() instanceof Part);
    }

    /// Runs one step of [CephRemoval].
    ///
    /// @param force whether the member is lost for good, with its instances
    record Part(String member, CephRemoval.Step step, CephServices services, boolean force)
            implements Task {

        @Override
        public void run(StepContext context) {
            var server = context.server();
            if (!force && step.requiresEmptyMember()) {
                requireNoInstances(server);
            }
            try {
                CephRemoval.of(server, services, member).run(step, progress(context));
            } catch (CloudException e) {
                throw new StepPlan.FailedException(NoticeWords.of(e.notice()));
            }
        }

        private void requireNoInstances(ServerApi server) {
            var staying =
                    server.instances().list().stream()
                            .filter(instance -> instance.location().equals(member))
                            .map(InstanceKey::of)
                            .toList();
            if (!staying.isEmpty()) {
                throw new StepPlan.FailedException(
                        RemovalRemarks.staying(member, staying).sentences());
            }
        }

        private static CephRemoval.Progress progress(StepContext context) {
            return new CephRemoval.Progress() {
                @Override
                public void draining(int left, int total) {
                    try {
                        context.share().accept(total == 0 ? 1 : 1 - (double) left / total);
                    } catch (StepPlan.FailedException cancelled) {
                        // Ignores the cancellation here: the drain stops by itself, after marking
                        // the OSDs `in` again.
                    }
                }

                @Override
                public void warn(Notice notice) {
                    context.readBack().note(NoticeWords.of(notice));
                }

                @Override
                public boolean isStopped() {
                    return context.isStopped();
                }
            };
        }
    }
}
