package dev.pileus.model.repair.wayout;

import dev.pileus.base.Deadline;
import dev.pileus.base.Retry;
import dev.pileus.base.ShellWords;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.StepPlan.Step;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.hosts.AdminCommands;
import dev.pileus.model.hosts.HostReply;
import dev.pileus.model.hosts.HostTarget;
import dev.pileus.model.repair.causes.OutageCauses;
import dev.pileus.model.repair.database.ManualCommands;
import dev.pileus.model.repair.diagnosis.ClusterDiagnosis;
import dev.pileus.model.repair.diagnosis.DiagnosisService;
import dev.pileus.model.repair.diagnosis.MemberDiagnosis;
import dev.pileus.model.repair.evidence.DaemonUnit;
import dev.pileus.model.repair.evidence.HostReading;
import dev.pileus.model.repair.evidence.HostState;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Predicate;

/// The steps that the ways out share. Each plan begins and ends with a new diagnosis. The static
/// methods serve every plan that restarts a daemon.
public record HostRepairSteps(WayOut way, DiagnosisService service, ClusterDiagnosis diagnosis) {
    private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(10);

    /// Limits the wait for the members to come back. One that waits for an update looks once a
    /// minute.
    private static final Duration RETURN_TIMEOUT = Duration.ofMinutes(3);

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    /// The bytes that must stay free after a backup of the database.
    private static final long RESERVE = 64L << 20;

    /// Returns the members that the way out names.
    List<MemberReading> members() {
        return diagnosis.evidence().members().stream()
                .filter(member -> way.members().contains(member.name()))
                .toList();
    }

    /// Returns the name of the database's backup in a state directory.
    String archive() {
        return ManualCommands.copyAt(diagnosis.evidence().at());
    }

    static AdminCommands commands(MemberReading member) {
        var state = member.state().orElseThrow();
        return AdminCommands.usual(state.product()).in(state.directory());
    }

    /// Returns why the daemon of a member cannot be started or restarted.
    public static Optional<Remark> obstacle(MemberReading member) {
        if (member.host() instanceof HostReading.Unread unread) {
            return Optional.of(
                    new Remark(
                            Tone.DANGER,
                            Phrase.of("diagnosis.obstacle.host", member.name()),
                            unread.reason()));
        }
        var state = member.state().orElseThrow();
        if (state.ownAddresses().isEmpty()) {
            return Optional.of(Remark.danger("rollingrun.host.unidentified", state.directory()));
        }
        return state.unit().isEmpty()
                ? Optional.of(Remark.danger("diagnosis.obstacle.unit", member.name()))
                : Optional.empty();
    }

    /// Returns an obstacle if a backup of the database could fill the member's disk.
    static Optional<Remark> lackOfRoom(MemberReading member) {
        long needed = member.state().flatMap(HostState::databaseSize).orElse(0L) + RESERVE;
        return member.state()
                .flatMap(HostState::space)
                .filter(space -> space.bytes() < needed)
                .map(_ ->
                        Remark.danger(
                                "diagnosis.obstacle.room",
                                member.name(),
                                new Phrase.Bytes(needed)));
    }

    public static Effect restarts(MemberReading member) {
        boolean snap =
                member.state().flatMap(HostState::unit).filter(DaemonUnit::isSnap).isPresent();
        return Effect.of(
                        Effect.Kind.RESTARTS,
                        Affected.Type.MEMBER.named(member.name()),
                        "repair.effect.daemon")
                .because(Phrase.of(snap ? "diagnosis.effect.snap" : "diagnosis.effect.instances"));
    }

    static Step step(String subject, String action, Task task) {
        return new Step(
                subject, Phrase.of("diagnosis.step." + action), Phrase.verbatim(""), "", task);
    }

    /// Returns a step that runs a command. The plan does not offer it for copying, since it suits
    /// only one host and moment.
    ///
    /// @param check a command that succeeds if the first has had its effect
    Step on(MemberReading member, String action, String command, String check) {
        return step(member.name(), action, new Command(this, member, command, check));
    }

    Step backUp(MemberReading member) {
        var commands = commands(member);
        var backUp =
                member.state().orElseThrow().isStopped()
                        ? commands.backUp(archive())
                        : commands.backUpRunning(archive());
        return on(
                member,
                "backUp",
                backUp,
                "tar -tzf %s database/local.db"
                        .formatted(ShellWords.quoted(commands.stateDirectory() + "/" + archive())));
    }

    String run(MemberReading member, String command, String input) {
        return run(service, member, command, input);
    }

    /// Runs a command on a member's host, and returns its output.
    ///
    /// @throws FailedException unless it succeeds
    public static String run(
            DiagnosisService service, MemberReading member, String command, String input) {
        var host = new HostTarget(member.name(), member.member().url());
        try {
            return switch (service.hosts().run(host, command, input, COMMAND_TIMEOUT)) {
                case HostReply.Succeeded(var output) -> output;
                case HostReply.Failure failure -> throw new FailedException(failure.summary());
            };
        } catch (CancellationException cancelled) {
            throw new FailedException(Phrase.of("plan.result.interrupted"));
        }
    }

    /// Returns the command that restarts a daemon. One that serves is never killed, since it may be
    /// finishing operations.
    public static String restart(MemberReading member) {
        var state = member.state().orElseThrow();
        var unit = state.unit().orElseThrow();
        return member.version().isPresent()
                ? unit.restartCommand()
                : unit.forcedRestartCommand(state.pid());
    }

    /// Returns how the cluster differs now, if the reason for the plan has gone.
    Optional<Remark> recheck() {
        var now = again();
        return way.isOfferedBy(now)
                        && now.evidence().certificate().equals(diagnosis.evidence().certificate())
                ? Optional.empty()
                : Optional.of(
                        new Remark(
                                Tone.DANGER,
                                Phrase.of("diagnosis.changed"),
                                now.summary().sentences()));
    }

    /// Returns the last step, which runs a command on some hosts and waits until `members` are as
    /// `expected`. Otherwise it tells why they are not.
    Step finish(
            String action,
            Map<MemberReading, String> commands,
            List<MemberReading> members,
            Predicate<MemberDiagnosis> expected) {
        var names = members.stream().map(MemberReading::name).toList();
        var hosts =
                commands.isEmpty()
                        ? names
                        : commands.keySet().stream().map(MemberReading::name).sorted().toList();
        return step(
                subject(hosts),
                commands.isEmpty() ? "readBack" : action,
                new Return(this, commands, names, expected));
    }

    private static String subject(List<String> names) {
        return names.size() > 3 ? names.getFirst() + ", …" : String.join(", ", names);
    }

    private ClusterDiagnosis again() {
        try {
            return service.diagnose(way.members()::contains, _ -> {});
        } catch (InterruptedException cancelled) {
            Thread.currentThread().interrupt();
            throw new FailedException(Phrase.of("plan.result.interrupted"));
        }
    }

    private record Command(
            HostRepairSteps steps, MemberReading member, String command, String check)
            implements Task {
        @Override
        public void run(StepContext context) {
            steps.run(member, command, "");
            steps.run(member, check, "");
            context.readBack().found(ResultFinding.holds());
        }
    }

    private record Return(
            HostRepairSteps steps,
            Map<MemberReading, String> commands,
            List<String> members,
            Predicate<MemberDiagnosis> expected)
            implements Task {
        @Override
        public void run(StepContext context) {
            commands.forEach((member, command) -> steps.run(member, command, ""));
            var deadline = Deadline.in(RETURN_TIMEOUT);
            var last = Outlook.PENDING;
            ClusterDiagnosis now;
            boolean settled;
            do {
                now = steps.again();
                var outlook = outlook(now);
                // A daemon that is about to fail answers for a moment, and one that restarts is
                // briefly absent.
                settled = outlook == Outlook.UP || (outlook == last && outlook != Outlook.PENDING);
                last = outlook;
            } while (!settled
                    && !deadline.passed()
                    && !context.isStopped()
                    && Retry.pause(POLL_INTERVAL));
            context.readBack().found(finding(now, last));
        }

        private enum Outlook {
            UP,
            WAITS_FOR_OTHERS,
            STOPPED,
            PENDING
        }

        private Outlook outlook(ClusterDiagnosis now) {
            var found = members.stream().flatMap(name -> now.member(name).stream()).toList();
            if (found.size() == members.size() && found.stream().allMatch(expected)) {
                return found.stream().allMatch(member -> member.reading().isUp())
                        ? Outlook.UP
                        : Outlook.WAITS_FOR_OTHERS;
            }
            return found.stream()
                            .filter(expected.negate())
                            .anyMatch(member ->
                                    member.has(OutageCauses.START_FAILS)
                                            || member.reading()
                                                    .state()
                                                    .filter(HostState::isStopped)
                                                    .isPresent())
                    ? Outlook.STOPPED
                    : Outlook.PENDING;
        }

        private ResultFinding finding(ClusterDiagnosis now, Outlook outlook) {
            var summary = now.summary().sentences();
            return switch (outlook) {
                case UP -> ResultFinding.holds(summary);
                case WAITS_FOR_OTHERS -> ResultFinding.noted(summary);
                case STOPPED ->
                        ResultFinding.differs(Phrase.of("diagnosis.result.stopped"), causes(now));
                case PENDING ->
                        ResultFinding.notConfirmed(
                                Phrase.of("diagnosis.result.pending"), causes(now));
            };
        }

        /// Returns the evidence and the next step for the first member that is not back.
        private Phrase causes(ClusterDiagnosis now) {
            return members.stream()
                    .flatMap(name -> now.member(name).stream())
                    .filter(expected.negate())
                    .flatMap(member -> member.findings().stream())
                    .findFirst()
                    .<Phrase>map(cause ->
                            new Phrase.Joined(
                                    " ", List.of(cause.evidence().getLast(), cause.next())))
                    .orElse(now.summary().sentences());
        }
    }
}
