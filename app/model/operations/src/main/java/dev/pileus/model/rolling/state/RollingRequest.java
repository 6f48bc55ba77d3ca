package dev.pileus.model.rolling.state;

import dev.pileus.api.Product;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.hosts.HostAccess;
import dev.pileus.model.hosts.HostCommands;
import dev.pileus.model.hosts.UpdateCommands;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.RunState.Phase;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// The administrator's settings for a rolling maintenance.
///
/// @param members the selected members, in any order; an update needs all
/// @param askBeforeEach whether each member, or each group of members, waits for an approval
public record RollingRequest(
        Job job,
        List<String> members,
        Pace pace,
        EvacuationMode mode,
        boolean askBeforeEach,
        HostAccess access,
        HostCommands commands,
        Limits limits) {

    public RollingRequest {
        members = members.stream().distinct().toList();
    }

    /// Returns a request for one member at a time, over ssh as root, with the usual commands.
    public static RollingRequest of(Job job, List<String> members, Product product) {
        return new RollingRequest(
                job,
                members,
                Pace.ONE_AT_A_TIME,
                EvacuationMode.AUTOMATIC,
                false,
                HostAccess.ssh(HostAccess.USUAL_DESTINATION),
                HostCommands.usual(product),
                Limits.USUAL);
    }

    /// The kind of maintenance: a reboot, an update, both, or a custom command.
    public enum Job {
        REBOOT,
        /// Updates the daemons of all members together, without evacuating.
        UPDATE,
        UPDATE_AND_REBOOT,
        /// Runs the command on each member while it is evacuated.
        COMMAND,
        /// Runs the command on each member while its instances keep running.
        COMMAND_IN_PLACE;

        public boolean updates() {
            return this == UPDATE || this == UPDATE_AND_REBOOT;
        }

        public boolean reboots() {
            return this == REBOOT || this == UPDATE_AND_REBOOT;
        }

        public boolean evacuates() {
            return reboots() || this == COMMAND;
        }

        /// Returns the steps that every turn of this job has; see [RollingRequest#turnSteps].
        public List<Step> turnSteps() {
            return switch (this) {
                case UPDATE -> List.of();
                case REBOOT, UPDATE_AND_REBOOT ->
                        List.of(Step.EVACUATE, Step.REBOOT, Step.RESTORE, Step.SETTLE);
                case COMMAND -> List.of(Step.EVACUATE, Step.COMMAND, Step.RESTORE, Step.SETTLE);
                case COMMAND_IN_PLACE -> List.of(Step.COMMAND, Step.SETTLE);
            };
        }
    }

    /// How many members are maintained at a time.
    public enum Pace {
        ONE_AT_A_TIME,
        /// Maintains a whole failure domain at a time, or as much of it as quorum and capacity
        /// allow. Members without a domain go one at a time.
        BY_FAILURE_DOMAIN
    }

    /// The timeouts after which a rolling maintenance pauses, and its settling and polling
    /// intervals.
    ///
    /// @param gate for the conditions before and after a member's turn
    /// @param reboot from the reboot command until the member answers again, and from the end of
    ///   the update until all members serve one version
    /// @param command for a command on a host
    /// @param settle how long all checks must keep passing after a member's turn
    /// @param poll the time between two readings of the cluster
    public record Limits(
            Duration gate, Duration reboot, Duration command, Duration settle, Duration poll) {
        public static final Limits USUAL =
                new Limits(
                        Duration.ofMinutes(5),
                        Duration.ofMinutes(10),
                        Duration.ofMinutes(30),
                        Duration.ofSeconds(30),
                        Duration.ofSeconds(3));

        public Limits {
            if (settle.isNegative()
                    || !Stream.of(gate, reboot, command, poll).allMatch(Duration::isPositive)) {
                throw new IllegalArgumentException("A time limit must be positive");
            }
        }
    }

    public RollingRequest with(Pace other) {
        return new RollingRequest(
                job, members, other, mode, askBeforeEach, access, commands, limits);
    }

    public RollingRequest with(EvacuationMode other) {
        return new RollingRequest(
                job, members, pace, other, askBeforeEach, access, commands, limits);
    }

    public RollingRequest with(HostAccess other) {
        return new RollingRequest(job, members, pace, mode, askBeforeEach, other, commands, limits);
    }

    public RollingRequest with(HostCommands other) {
        return new RollingRequest(job, members, pace, mode, askBeforeEach, access, other, limits);
    }

    public RollingRequest with(Limits other) {
        return new RollingRequest(job, members, pace, mode, askBeforeEach, access, commands, other);
    }

    public RollingRequest asking(boolean beforeEach) {
        return new RollingRequest(job, members, pace, mode, beforeEach, access, commands, limits);
    }

    /// Returns the phases that the run goes through, in order.
    public List<Phase> phases() {
        return Stream.of(Phase.values()).filter(this::has).toList();
    }

    /// Returns whether each host's other packages are upgraded between its evacuation and its
    /// reboot, as the step `COMMAND`.
    public boolean upgradesHosts() {
        return job == Job.UPDATE_AND_REBOOT && !template(Step.COMMAND).isBlank();
    }

    /// Returns the steps that each member goes through in its turn, in order.
    public List<Step> turnSteps() {
        return upgradesHosts()
                ? List.of(Step.EVACUATE, Step.COMMAND, Step.REBOOT, Step.RESTORE, Step.SETTLE)
                : job.turnSteps();
    }

    private boolean has(Phase phase) {
        return switch (phase) {
            case CHECK -> true;
            case BACKUP -> !commands.backup().isBlank();
            case DOWNLOAD -> job.updates() && !commands.download().isBlank();
            case UPDATE, ONE_VERSION -> job.updates();
            case TURNS -> !job.turnSteps().isEmpty();
        };
    }

    /// Returns the command template of a step; empty for a step that the API carries out.
    public String template(Step step) {
        return switch (step) {
            case BACKUP -> commands.backup();
            case DOWNLOAD -> commands.download();
            case UPDATE -> UpdateCommands.parse(commands.update()).daemon();
            case REBOOT -> commands.reboot();
            case COMMAND ->
                    job.updates()
                            ? UpdateCommands.parse(commands.update()).otherPackages()
                            : commands.command();
            case CHECK, EVACUATE, RESTORE, SETTLE -> "";
        };
    }

    /// Returns the daemon's state directory on a member's host, unquoted.
    public String stateDirectory(MemberRun member) {
        return member.host().fill(commands.stateDirectory().strip());
    }

    public boolean isByHand(String member) {
        return access.isByHand(member);
    }
}
