package dev.pileus.model.rolling;

import dev.pileus.api.ClusterMember;
import dev.pileus.model.store.InstanceKey;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// One member's part in a run.
///
/// @param url the member's own address
/// @param role at the newest look, or at the start of its turn
/// @param versionBefore empty if it is not known
/// @param steps only those that this member goes through
/// @param instances those that ran on it when its turn began
/// @param boot what identified the host's boot before the reboot was ordered
public record MemberRun(
        String name,
        String url,
        Role role,
        String versionBefore,
        Map<Step, StepState> steps,
        List<InstanceKey> instances,
        Optional<Boot> boot) {

    public MemberRun {
        steps = Map.copyOf(steps);
        instances = List.copyOf(instances);
    }

    /// A member's part in the database, in the order in which members have their turn.
    public enum Role {
        SPARE,
        STAND_BY,
        VOTER,
        LEADER;

        public static Role of(ClusterMember member) {
            if (member.isLeader()) {
                return LEADER;
            }
            if (member.isVoter()) {
                return VOTER;
            }
            return member.isStandby() ? STAND_BY : SPARE;
        }
    }

    /// What is done to a member, in order.
    public enum Step {
        /// The host can be reached, and is the member's.
        CHECK,
        /// On one member only.
        BACKUP,
        DOWNLOAD,
        UPDATE,
        EVACUATE,
        /// Includes the proof, and that the member answers again.
        REBOOT,
        COMMAND,
        RESTORE,
        SETTLE
    }

    /// How far a step has come.
    ///
    /// @param attempt counts from 1; for a command, only the administrator's `RETRY` raises it
    /// @param acknowledged whether the host has reported the start of the command
    /// @param note the proof, the failure or the end of the output; may be an empty text
    public record StepState(
            Status status,
            Optional<Instant> began,
            Optional<Instant> ended,
            int attempt,
            boolean acknowledged,
            Phrase note) {
        private static final Phrase NO_NOTE = Phrase.verbatim("");

        public static final StepState PENDING =
                new StepState(
                        Status.PENDING, Optional.empty(), Optional.empty(), 1, false, NO_NOTE);

        /// The status of a step. `RUNNING` is saved before anything is sent.
        public enum Status {
            PENDING,
            RUNNING,
            DONE,
            SKIPPED,
            FAILED
        }

        public boolean isOver() {
            return status == Status.DONE || status == Status.SKIPPED;
        }

        boolean isPending() {
            return status == Status.PENDING;
        }

        boolean isRunning() {
            return status == Status.RUNNING;
        }

        StepState begun(Instant now) {
            return new StepState(
                    Status.RUNNING, Optional.of(now), Optional.empty(), attempt, false, NO_NOTE);
        }

        StepState acknowledge() {
            return new StepState(status, began, ended, attempt, true, note);
        }

        /// Takes back the intent of a step that is known not to have begun.
        StepState withdrawn() {
            return pending(attempt);
        }

        StepState again() {
            return pending(attempt + 1);
        }

        private static StepState pending(int attempt) {
            return new StepState(
                    Status.PENDING, Optional.empty(), Optional.empty(), attempt, false, NO_NOTE);
        }

        StepState done(Instant now) {
            return end(Status.DONE, now, NO_NOTE);
        }

        StepState end(Status how, Instant now, Phrase why) {
            return new StepState(how, began, Optional.of(now), attempt, acknowledged, why);
        }
    }

    /// The evidence from before a reboot.
    ///
    /// @param id empty if the host is not reached by the console
    /// @param daemon the daemon's process id
    public record Boot(Instant orderedAt, String id, long daemon) {}

    /// Returns the state of a step; empty if the member does not go through it.
    public Optional<StepState> step(Step step) {
        return Optional.ofNullable(steps.get(step));
    }

    /// Returns how long the member's turn has taken so far; empty before it.
    public Optional<Duration> elapsed(Instant now) {
        var end = step(Step.SETTLE).flatMap(StepState::ended).orElse(now);
        return Stream.of(Step.EVACUATE, Step.REBOOT, Step.COMMAND)
                .flatMap(step -> step(step).flatMap(StepState::began).stream())
                .findFirst()
                .map(began -> Duration.between(began, end));
    }

    StepState state(Step step) {
        return step(step).orElseThrow();
    }

    /// Returns whether the member has this step, and it is neither done nor skipped.
    boolean needs(Step step) {
        return step(step).filter(state -> !state.isOver()).isPresent();
    }

    boolean is(Step step, StepState.Status status) {
        return step(step).filter(state -> state.status() == status).isPresent();
    }

    MemberRun with(Step step, UnaryOperator<StepState> change) {
        var all = new HashMap<>(steps);
        all.computeIfPresent(step, (_, state) -> change.apply(state));
        return new MemberRun(name, url, role, versionBefore, all, instances, boot);
    }

    MemberRun with(Role other) {
        return new MemberRun(name, url, other, versionBefore, steps, instances, boot);
    }

    MemberRun with(Boot other) {
        return new MemberRun(name, url, role, versionBefore, steps, instances, Optional.of(other));
    }

    MemberRun withVersion(String version) {
        return new MemberRun(name, url, role, version, steps, instances, boot);
    }

    MemberRun running(List<InstanceKey> others) {
        return new MemberRun(name, url, role, versionBefore, steps, others, boot);
    }
}
