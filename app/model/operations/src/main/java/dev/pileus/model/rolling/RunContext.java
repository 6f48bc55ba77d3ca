package dev.pileus.model.rolling;

import dev.pileus.model.cluster.ParallelReads;
import dev.pileus.model.connections.Troubles;
import dev.pileus.model.connections.WorkEvents.WorkEvent;
import dev.pileus.model.rolling.plan.GateRules;
import dev.pileus.model.rolling.plan.Gates;
import dev.pileus.model.rolling.plan.RollingPlan;
import dev.pileus.model.rolling.state.Gate;
import dev.pileus.model.rolling.state.Hold;
import dev.pileus.model.rolling.state.Hold.Choice;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.Names;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.rolling.state.RunBaseline;
import dev.pileus.model.rolling.state.RunDraft;
import dev.pileus.model.rolling.state.RunMarker;
import dev.pileus.model.rolling.state.RunState;
import dev.pileus.model.rolling.state.RunState.Phase;
import dev.pileus.model.rolling.state.RunState.Waiting;
import dev.pileus.model.rolling.state.VersionBoard;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.RefusedException;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// The context shared by the steps of a rolling maintenance: its state, access to the cluster and
/// the hosts, and methods to wait and to pause.
record RunContext(
        RunJournal journal,
        ClusterAccess cluster,
        HostJobs jobs,
        InstantSource time,
        Supplier<String> holder) {
    /// The key in [Hold#accepts] whose approval lets the run recreate its deleted marker profile.
    static final String MARKER = "marker";

    private static final int AT_ONCE = 16;
    private static final int MOST_PROBLEMS = 3;

    RunState run() {
        return journal.current().orElseThrow();
    }

    RollingRequest.Limits limits() {
        return run().request().limits();
    }

    Instant now() {
        return time.instant();
    }

    boolean production() {
        return run().baseline().accepts(RunBaseline.PRODUCTION);
    }

    RunState newRun(RollingPlan plan, boolean production) {
        return new RunState(
                UUID.randomUUID().toString(),
                plan.request(),
                now(),
                RunState.Status.RUNNING,
                Phase.CHECK,
                plan.members(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                false,
                VersionBoard.EMPTY,
                List.of(),
                plan.baseline().with(production ? Set.of(RunBaseline.PRODUCTION) : Set.of()));
    }

    /// Saves a change to the run's state, and ends any wait or pause.
    ///
    /// @return always true, so that a step can return it to report progress
    boolean advance(Consumer<RunDraft> change) {
        journal.save(draft -> {
            draft.proceed();
            change.accept(draft);
        });
        return true;
    }

    /// Pauses the run.
    ///
    /// @return false, the result of a step that has made no progress
    boolean hold(Hold hold) {
        if (run().hold().filter(hold::asksTheSame).isPresent()) {
            journal.show(draft -> draft.hold(hold));
        } else {
            journal.save(draft -> draft.hold(hold));
        }
        return false;
    }

    /// Publishes the preconditions that the run waits for, and pauses the run once the time limit
    /// has passed. Always returns false.
    boolean await(List<Gate> gates, Duration limit, Supplier<Hold> overdue) {
        var since = run().waiting().map(Waiting::since).orElseGet(this::now);
        boolean late = !now().isBefore(since.plus(limit));
        journal.show(draft -> {
            if (!late) {
                draft.proceed();
            }
            draft.waiting(new Waiting(gates, since, limit));
        });
        return late && hold(overdue.get());
    }

    /// Publishes a wait that ends by itself within about `limit`. Always returns false.
    boolean showWaiting(Gate gate, Duration limit) {
        var since = run().waiting().map(Waiting::since).orElseGet(this::now);
        journal.show(draft -> {
            draft.proceed();
            draft.waiting(new Waiting(List.of(gate), since, limit));
        });
        return false;
    }

    /// Pauses the run for problems that the administrator may check again or accept.
    ///
    /// @param keys what accepting adds to the [RunBaseline]
    boolean askToAccept(List<String> members, Step step, List<Remark> problems, Set<String> keys) {
        var remarks = new ArrayList<>(problems.stream().limit(MOST_PROBLEMS).toList());
        if (problems.size() > MOST_PROBLEMS) {
            var others = problems.stream().skip(MOST_PROBLEMS).map(Remark::headline).toList();
            remarks.add(new Remark(Tone.CAUTION, Names.ofPhrases(others)));
        }
        var choices = List.of(Choice.RESUME, Choice.APPROVE);
        journal.show(RunDraft::notWaiting);
        return hold(new Hold(Hold.Kind.GATE, members, step, remarks, Map.of(), choices, keys));
    }

    /// Returns whether all preconditions hold; if not, makes the run wait or pause.
    boolean passes(Gates gates, List<String> members, Step step) {
        if (gates.allPassed()) {
            return true;
        }
        return await(
                gates.list(),
                gates.needsAnswer() ? Duration.ZERO : limits().gate(),
                () -> gates.hold(members, step, run().phase() == Phase.TURNS));
    }

    /// Reads the cluster again, and checks that the run owns the marker profile and that the
    /// connection allows changes. The marker is read last, as shortly before the step as possible.
    Gates gates() {
        var survey = cluster.survey();
        var gates = new Gates(survey, run().request(), run().baseline());
        if (gates.isReadable()) {
            requireMarker(gates);
        }
        requireMarks(gates);
        return gates;
    }

    /// Evaluates the preconditions immediately before a reboot or a command on these members. Sets
    /// Ceph's `noout` for them if all hold.
    Gates beforeAction(List<MemberRun> members) {
        var run = run();
        var turn = run.inTurn().stream().filter(one -> one.needs(Step.SETTLE)).toList();
        var acting = Names.ofMembers(members);
        var gates =
                new GateRules(gates(), run.members()).beforeAction(acting, Names.ofMembers(turn));
        ceph().mayStop(gates, Names.ofMembers(turn));
        return ceph().setNoout(new HostServiceGate(this).mayStop(gates, acting), acting);
    }

    /// Adds the preconditions for members that are about to be evacuated, or to run a command
    /// without evacuation.
    Gates beforeTurn(Gates gates, List<String> turn) {
        ceph().mayStop(new GateRules(gates, run().members()).beforeTurn(turn), turn);
        return new HostServiceGate(this).mayStop(gates, turn);
    }

    /// Explains that a member's state is unknown, if the ssh tunnel may be why it seems silent.
    Optional<Phrase> tunnelProblem(String member) {
        return cluster.tunnelProblem().map(problem -> Troubles.text(problem, member));
    }

    CephGates ceph() {
        return new CephGates(this);
    }

    /// Returns the [Hold] that pauses the run because the connection is marked read-only or
    /// production. Used by steps that skip the usual precondition checks.
    Hold marksHold(List<Remark> refusals) {
        var reason = refusals.getFirst();
        return cluster.refusals(true).isEmpty()
                ? Hold.of(Hold.Kind.CAUTION, List.of(), Step.CHECK, reason, Choice.APPROVE)
                        .with(List.of(), Set.of(RunBaseline.PRODUCTION))
                : Hold.of(Hold.Kind.FAILED, List.of(), Step.CHECK, reason, Choice.RESUME);
    }

    private void requireMarks(Gates gates) {
        var refusals = cluster.refusals(production());
        if (!refusals.isEmpty()) {
            var why = refusals.getFirst().sentences();
            gates.ask(
                    why,
                    cluster.refusals(true).isEmpty() ? Set.of(RunBaseline.PRODUCTION) : Set.of());
        }
    }

    private void requireMarker(Gates gates) {
        try {
            var marker = cluster.marker();
            if (marker.isEmpty() && run().phase() == Phase.CHECK) {
                claimMarker(production());
            } else if (marker.isEmpty()) {
                gates.ask(Phrase.of("rollingrun.marker.released"), Set.of(MARKER));
            } else if (!marker.get().run().equals(run().id())) {
                gates.ask(marker.get().remark().sentences(), Set.of());
            }
        } catch (RefusedException unread) {
            gates.add(Gate.unknown(Gate.Kind.CLUSTER, unread.remarks().getFirst().sentences()));
        }
    }

    /// Creates the marker profile that locks the cluster. After an error, reads it back, since a
    /// failed request may still have created it.
    void claimMarker(boolean production) {
        try {
            cluster.claim(
                    new RunMarker(run().id(), holder.get(), Optional.of(run().startedAt())),
                    production);
        } catch (RefusedException failed) {
            var marker = cluster.marker().orElseThrow(() -> failed);
            if (!marker.run().equals(run().id())) {
                throw new RefusedException(List.of(marker.remark()));
            }
        }
    }

    /// Clears the run's Ceph `noout` flags, deletes its marker profile and ends the run.
    void end(RunState.Status status) {
        if (!run().noout().isEmpty()) {
            ceph().clearNoout(cluster.survey().image());
        }
        boolean finished = status == RunState.Status.FINISHED;
        cluster.report(
                WorkEvent.of(
                        "run-ended",
                        finished ? Tone.OK : Tone.CAUTION,
                        Phrase.of(finished ? "ownwork.event.finished" : "ownwork.event.stopped")));
        var notes = new ArrayList<Remark>();
        try {
            cluster.release(run().id(), production());
        } catch (RefusedException failed) {
            notes.add(
                    new Remark(
                            Tone.CAUTION,
                            Phrase.of("rollingrun.marker.left", RunMarker.PROFILE),
                            failed.remarks().getFirst().sentences()));
        }
        journal.save(draft -> {
            draft.status(status);
            notes.forEach(draft::note);
        });
    }

    /// Publishes an unfinished run as `INTERRUPTED`. The file keeps the last state that was saved.
    void interrupt(List<Remark> why) {
        if (!run().hasEnded()) {
            journal.reset(
                    Optional.of(
                            run().edit(draft -> {
                                draft.status(RunState.Status.INTERRUPTED);
                                why.forEach(draft::note);
                            })));
        }
    }

    /// Calls a blocking function for several items at a time; the results keep their order.
    static <T, R> Map<T, R> forEach(Collection<T> items, Function<T, R> work) {
        var results = new ConcurrentHashMap<T, R>();
        try {
            ParallelReads.forEach(items, AT_ONCE, item -> results.put(item, work.apply(item)));
        } catch (InterruptedException closed) {
            throw cancelled();
        }
        var ordered = new LinkedHashMap<T, R>();
        items.forEach(item -> ordered.put(item, Objects.requireNonNull(results.get(item))));
        return ordered;
    }

    /// Sets the interrupt flag again, and returns the exception that ends the run's thread.
    static RuntimeException cancelled() {
        Thread.currentThread().interrupt();
        return new CancellationException();
    }
}
