package dev.pileus.model.repair.wayout;

import dev.pileus.base.Deadline;
import dev.pileus.base.Retry;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.repair.diagnosis.DiagnosisService;
import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.HostState;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/// Restarts a member's daemon, and waits for the new process.
public final class DaemonRestart {

    private static final Duration RETURN_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private DaemonRestart() {}

    /// Restarts the daemon, or starts it if it is stopped. Blocks, and ignores a plan's
    /// cancellation, which could leave the member down.
    ///
    /// @param before a recent reading, with the host's state and unit
    /// @param isBack whether the member answers as it should
    /// @return the evidence in which a new process is back; empty if the start fails or takes too
    ///   long
    public static Optional<ClusterEvidence> run(
            DiagnosisService service, MemberReading before, Predicate<ClusterEvidence> isBack) {
        var state = before.state().orElseThrow();
        var command =
                state.isStopped()
                        ? state.unit().orElseThrow().startCommand()
                        : HostRepairSteps.restart(before);
        HostRepairSteps.run(service, before, command, "");
        var deadline = Deadline.in(RETURN_TIMEOUT);
        var last = Optional.<HostState>empty();
        while (Retry.pause(POLL_INTERVAL)) {
            var now = service.evidence(before.name());
            var host = now.member(before.name()).flatMap(MemberReading::state);
            // The host is read after the request, so only a process that was seen before it can
            // have answered.
            var pid = host.flatMap(HostState::pid);
            if (pid.isPresent()
                    && !pid.equals(state.pid())
                    && pid.equals(last.flatMap(HostState::pid))
                    && isBack.test(now)) {
                return Optional.of(now);
            }
            if (deadline.passed() || (hasFailed(host) && hasFailed(last))) {
                return Optional.empty();
            }
            last = host;
        }
        throw new FailedException(Phrase.of("plan.result.interrupted"));
    }

    /// A restart also has no daemon while the unit's other commands run.
    private static boolean hasFailed(Optional<HostState> host) {
        return host.filter(HostState::isStopped).isPresent()
                && host.flatMap(HostState::unit)
                        .filter(unit -> unit.state().matches("deactivating/.*|.*/start-pre"))
                        .isEmpty();
    }
}
