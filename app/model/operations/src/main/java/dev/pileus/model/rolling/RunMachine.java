package dev.pileus.model.rolling;

import dev.pileus.model.rolling.plan.GateRules;
import dev.pileus.model.rolling.plan.Gates;
import dev.pileus.model.rolling.state.Gate;
import dev.pileus.model.rolling.state.Hold;
import dev.pileus.model.rolling.state.Hold.Choice;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.Names;
import dev.pileus.model.rolling.state.RunDraft;
import dev.pileus.model.rolling.state.RunState;
import dev.pileus.model.rolling.state.RunState.Phase;
import dev.pileus.model.rolling.state.VersionBoard;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.RefusedException;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// The state machine of a rolling maintenance. It chooses the next step from the saved state and
/// fresh cluster data, and saves the step as begun before sending anything. Not thread-safe.
final class RunMachine implements AutoCloseable {
    private final RunContext context;
    private final HostSteps commands;
    private final Turns turns;
    private final RunAnnouncer announcer;

    RunMachine(RunContext context) {
        this.context = context;
        commands = new HostSteps(context);
        turns = new Turns(context, commands);
        announcer = new RunAnnouncer(context);
    }

    /// Executes one step, or polls once the condition that the run waits for.
    ///
    /// @return whether the next step can follow at once
    boolean step() {
        announcer.announce();
        var run = context.run();
        if (run.hasEnded() || run.hold().filter(hold -> !hold.isWatching()).isPresent()) {
            return false;
        }
        if (run.pauseRequested() && mayPause(run)) {
            var reason = Remark.neutral("rollingrun.hold.requested");
            return context.hold(
                    Hold.of(Hold.Kind.REQUESTED, List.of(), Step.CHECK, reason, Choice.RESUME));
        }
        // A begun update needs no API, and a pause would leave the cluster half updated.
        boolean updating = run.phase() == Phase.UPDATE && run.hasUpdateBegun();
        if (!updating && context.cluster().hasLoginEnded()) {
            var reason = Remark.caution("rollingrun.hold.login");
            return context.hold(
                    Hold.of(Hold.Kind.GATE, List.of(), Step.CHECK, reason, Choice.RESUME));
        }
        try {
            return switch (run.phase()) {
                case CHECK -> check();
                case BACKUP -> run.needing(Step.BACKUP).isEmpty() ? next() : backUp();
                case DOWNLOAD ->
                        run.needing(Step.DOWNLOAD).isEmpty()
                                ? next()
                                : commands.advance(Step.DOWNLOAD, this::prepared);
                case UPDATE -> run.needing(Step.UPDATE).isEmpty() ? next() : update();
                case ONE_VERSION -> oneVersion();
                case TURNS ->
                        (run.turn().isEmpty() && run.completed() == run.members().size())
                                ? next()
                                : turns.advance();
            };
        } catch (RunJournal.UnsavedException unsaved) {
            throw unsaved;
        } catch (RefusedException refused) {
            return context.hold(
                    Hold.of(
                            Hold.Kind.FAILED,
                            List.of(),
                            Step.CHECK,
                            refused.remarks().getFirst(),
                            Choice.RESUME));
        }
    }

    /// Returns whether a requested pause may begin: never while a member is out of service or the
    /// cluster is half updated.
    private static boolean mayPause(RunState run) {
        return switch (run.phase()) {
            case CHECK, BACKUP, DOWNLOAD -> true;
            case UPDATE -> !run.hasUpdateBegun();
            case ONE_VERSION -> false;
            case TURNS -> run.turn().isEmpty() && run.completed() < run.members().size();
        };
    }

    private boolean next() {
        return next(_ -> {});
    }

    private boolean next(Consumer<RunDraft> result) {
        var run = context.run();
        var next =
                run.request().phases().stream()
                        .filter(phase -> phase.compareTo(run.phase()) > 0)
                        .findFirst();
        if (next.isPresent()) {
            return context.advance(result.andThen(draft -> draft.phase(next.get())));
        }
        context.journal().show(result);
        context.end(RunState.Status.FINISHED);
        return true;
    }

    private GateRules rules() {
        return new GateRules(context.gates(), context.run().members());
    }

    private Gates prepared() {
        return rules().beforePreparation();
    }

    private boolean check() {
        if (!context.passes(prepared(), List.of(), Step.CHECK)) {
            return false;
        }
        if (!context.run().needing(Step.CHECK).isEmpty()) {
            return new HostCheck(context).advance();
        }
        var board = VersionReader.read(context.cluster(), context.run().members());
        return next(draft -> {
            draft.versions(board);
            board.rows()
                    .forEach(row ->
                            draft.member(row.member(), one -> one.withVersion(row.version())));
        });
    }

    /// Backs up the database, over the unix socket if possible, else by a host command. A dump over
    /// the socket changes nothing, so it is not saved as begun first.
    private boolean backUp() {
        var member = context.run().needing(Step.BACKUP).getFirst();
        if (!context.cluster().isSocket() || !member.state(Step.BACKUP).isPending()) {
            return commands.advance(Step.BACKUP, this::prepared);
        }
        String file;
        try {
            file = context.cluster().dump(context.run().id());
        } catch (RefusedException failed) {
            var reason =
                    new Remark(
                            Tone.DANGER,
                            Phrase.of("rollingrun.backup.failed"),
                            failed.remarks().getFirst().sentences());
            return context.hold(
                    Hold.of(
                            Hold.Kind.FAILED,
                            List.of(member.name()),
                            Step.BACKUP,
                            reason,
                            Choice.RESUME,
                            Choice.SKIP));
        }
        return context.advance(draft -> {
            draft.step(member.name(), Step.BACKUP, state -> state.done(context.now()));
            draft.note(new Remark(Tone.OK, Phrase.of("rollingrun.backup.here", file)));
        });
    }

    /// Runs the update command on the hosts. Skips the preconditions once the update has begun,
    /// since the API may be down until the other members are updated too; a retry before any daemon
    /// has changed its version checks them again.
    private boolean update() {
        if (!context.run().hasUpdateBegun() || isRetryFromTheStart()) {
            return commands.advance(Step.UPDATE, () -> rules().beforeUpdate());
        }
        boolean progress = commands.advanceUngated(Step.UPDATE);
        if (!progress) {
            versions();
        }
        return progress;
    }

    /// Returns whether the update is being retried while no daemon has changed its version yet.
    private boolean isRetryFromTheStart() {
        var run = context.run();
        if (!run.needing(Step.UPDATE).stream()
                .allMatch(one -> one.state(Step.UPDATE).isPending())) {
            return false;
        }
        var before =
                run.members().stream()
                        .collect(Collectors.toMap(MemberRun::name, MemberRun::versionBefore));
        var board = versions();
        return board.members(VersionBoard.Standing.WAITING).isEmpty()
                && !board.members(VersionBoard.Standing.CURRENT).isEmpty()
                && board.members(VersionBoard.Standing.UNKNOWN).isEmpty()
                && board.rows().stream()
                        .allMatch(row ->
                                row.version().isEmpty()
                                        || row.version().equals(before.get(row.member())));
    }

    private VersionBoard versions() {
        var board = VersionReader.read(context.cluster(), context.run().members());
        context.journal().show(draft -> draft.versions(board));
        return board;
    }

    private boolean oneVersion() {
        var board = versions();
        var version = board.oneVersion();
        if (version.isPresent()) {
            if (!context.passes(rules().updated(), List.of(), Step.UPDATE)) {
                return false;
            }
            boolean same =
                    context.run().members().stream()
                            .allMatch(one -> one.versionBefore().equals(version.get()));
            var note =
                    same
                            ? Remark.caution("rollingrun.version.same", version.get())
                            : new Remark(
                                    Tone.OK, Phrase.of("rollingrun.version.one", version.get()));
            return next(draft -> draft.note(note));
        }
        var details = new ArrayList<Phrase>();
        for (var standing : VersionBoard.Standing.values()) {
            var members = board.members(standing);
            if (!members.isEmpty()) {
                details.add(Phrase.of("rollingrun.standing." + standing.name(), Names.of(members)));
            }
        }
        var detail = new Phrase.Joined(" ", details);
        var reason = new Remark(Tone.DANGER, Phrase.of("rollingrun.version.overdue"), detail);
        var behind = board.members(VersionBoard.Standing.BEHIND);
        var choices = behind.isEmpty() ? new Choice[0] : new Choice[] {Choice.RETRY};
        var gate =
                Gate.open(
                        Gate.Kind.ONE_VERSION,
                        new Phrase.Joined(
                                " ", List.of(Phrase.of("rollingrun.version.waiting"), detail)));
        return context.await(
                List.of(gate),
                context.limits().reboot(),
                () -> Hold.of(Hold.Kind.OVERDUE, behind, Step.UPDATE, reason, choices));
    }

    @Override
    public void close() {
        turns.close();
        // Clears the interrupt that ends the run's thread, which would abort the request.
        boolean interrupted = Thread.interrupted();
        try {
            announcer.leave();
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
