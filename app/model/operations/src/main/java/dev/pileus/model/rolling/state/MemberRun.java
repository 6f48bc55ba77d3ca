package dev.pileus.model.rolling.state;

import dev.pileus.api.ClusterMember;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.hosts.HostTarget;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The progress of one member in a rolling maintenance.
///
/// @param url the member's own address
/// @param role its database role at the latest reading, or at the start of its turn
/// @param versionBefore its server version before the run; empty if it is not known
/// @param steps only the steps that this member goes through
/// @param instances the instances that ran on it when its turn began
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

    /// A member's database role, in the order in which members are maintained.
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

    /// The maintenance steps of a member. [RollingRequest#turnSteps] orders those of a turn.
    public enum Step {
        /// Checks that the host is reachable and belongs to the member.
        CHECK,
        /// Dumps the cluster database; runs on one member only.
        BACKUP,
        DOWNLOAD,
        UPDATE,
        EVACUATE,
        /// Reboots the host, and waits until the reboot is proven and the member responds again.
        REBOOT,
        COMMAND,
        RESTORE,
        SETTLE
    }

    /// The progress of one maintenance step on one member.
    ///
    /// @param attempt counts from 1; for a command, only the administrator's `RETRY` raises it
    /// @param acknowledged whether the host has reported the start of the command
    /// @param note the proof of the reboot, the failure or the end of the output; may be an empty
    ///   text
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

        public boolean isPending() {
            return status == Status.PENDING;
        }

        public boolean isRunning() {
            return status == Status.RUNNING;
        }

        public StepState begun(Instant now) {
            return new StepState(
                    Status.RUNNING, Optional.of(now), Optional.empty(), attempt, false, NO_NOTE);
        }

        public StepState acknowledge() {
            return new StepState(status, began, ended, attempt, true, note);
        }

        /// Resets a step that was saved as running but is known not to have begun, without counting
        /// an attempt.
        public StepState withdrawn() {
            return pending(attempt);
        }

        public StepState again() {
            return pending(attempt + 1);
        }

        private static StepState pending(int attempt) {
            return new StepState(
                    Status.PENDING, Optional.empty(), Optional.empty(), attempt, false, NO_NOTE);
        }

        public StepState done(Instant now) {
            return end(Status.DONE, now, NO_NOTE);
        }

        public StepState end(Status how, Instant now, Phrase why) {
            return new StepState(how, began, Optional.of(now), attempt, acknowledged, why);
        }
    }

    /// The boot id and process id recorded before a reboot, from which the reboot is proven later.
    ///
    /// @param id the boot id; empty if the host is handled by hand
    /// @param daemon the daemon's process id
    public record Boot(Instant orderedAt, String id, long daemon) {}

    /// Returns the state of a step; empty if the member does not go through it.
    public Optional<StepState> step(Step step) {
        return Optional.ofNullable(steps.get(step));
    }

    /// Returns how long the member's maintenance has taken so far; empty before it begins.
    public Optional<Duration> elapsed(Instant now) {
        var end = step(Step.SETTLE).flatMap(StepState::ended).orElse(now);
        return Stream.of(Step.EVACUATE, Step.REBOOT, Step.COMMAND)
                .flatMap(step -> step(step).flatMap(StepState::began).stream())
                .findFirst()
                .map(began -> Duration.between(began, end));
    }

    public StepState state(Step step) {
        return step(step).orElseThrow();
    }

    /// Returns whether the member has this step, and it is neither done nor skipped.
    public boolean needs(Step step) {
        return step(step).filter(state -> !state.isOver()).isPresent();
    }

    public boolean is(Step step, StepState.Status status) {
        return step(step).filter(state -> state.status() == status).isPresent();
    }

    public MemberRun with(Step step, UnaryOperator<StepState> change) {
        var all = new HashMap<>(steps);
        all.computeIfPresent(step, (_, state) -> change.apply(state));
        return new MemberRun(name, url, role, versionBefore, all, instances, boot);
    }

    public MemberRun with(Role other) {
        return new MemberRun(name, url, other, versionBefore, steps, instances, boot);
    }

    public MemberRun with(Boot other) {
        return new MemberRun(name, url, role, versionBefore, steps, instances, Optional.of(other));
    }

    public MemberRun withVersion(String version) {
        return new MemberRun(name, url, role, version, steps, instances, boot);
    }

    public MemberRun running(List<InstanceKey> others) {
        return new MemberRun(name, url, role, versionBefore, steps, others, boot);
    }

    public HostTarget host() {
        return new HostTarget(name, url);
    }
}
