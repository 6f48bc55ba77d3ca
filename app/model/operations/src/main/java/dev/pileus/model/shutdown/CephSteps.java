package dev.pileus.model.shutdown;

import dev.pileus.base.Deadline;
import dev.pileus.base.Retry;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.hosts.services.CephFlags;
import dev.pileus.model.hosts.services.HostInquiry;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.List;

/// Tells Ceph of a shutdown and of its end. Neither the hosts nor the instances wait for a flag
/// that cannot be changed; the result then gives the command.
final class CephSteps {
    private CephSteps() {}

    /// Notes each flag before it sets it. One that an administrator has set is left alone.
    record Flagging(Site site, List<String> flags) implements Task {
        @Override
        public void run(StepContext context) {
            var ceph = site.ceph(context);
            var ledger = site.ledger(context);
            for (var flag : flags) {
                try {
                    if (ceph.isLacking(flag)) {
                        ledger.change(before ->
                                before.withNoout(Lists.plus(before.noout(), List.of(flag))));
                        ceph.set(flag, true);
                    }
                    context.readBack().found(ResultFinding.holds());
                } catch (HostInquiry.UnreachableException failed) {
                    context.readBack()
                            .note(
                                    Phrase.of(
                                            "shutdown.ceph.unset",
                                            CephFlags.command(flag, true),
                                            failed.why()));
                }
            }
        }
    }

    /// Waits until Ceph is back, and clears the flags. One whose OSDs stay away is cleared too, so
    /// that Ceph restores the redundancy.
    record Clearing(Site site, Duration patience) implements Task {
        @Override
        public void run(StepContext context) {
            var ceph = site.ceph(context);
            var ledger = site.ledger(context);
            var end = Deadline.in(patience);
            for (var flag : ledger.read().noout()) {
                Retry.every(Duration.ofSeconds(3))
                        .until(() -> end.passed() || context.isStopped() || !isAwaited(ceph, flag));
                context.share().accept(0);
                try {
                    ceph.set(flag, false);
                    context.readBack().found(ResultFinding.holds());
                    ledger.change(
                            before -> before.withNoout(Lists.minus(before.noout(), List.of(flag))));
                } catch (HostInquiry.UnreachableException failed) {
                    throw new StepPlan.FailedException(
                            Phrase.of(
                                    "shutdown.ceph.uncleared",
                                    CephFlags.command(flag, false),
                                    failed.why()));
                }
            }
        }

        /// A console that reaches no host would wait in vain.
        private boolean isAwaited(CephFlags ceph, String flag) {
            try {
                return !ceph.isBack(flag);
            } catch (HostInquiry.UnreachableException silent) {
                return site.settings().reachesHosts()
                        || ceph.image().members().stream().anyMatch(MemberImage::hasManagedCeph);
            }
        }
    }
}
