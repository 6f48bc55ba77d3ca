package dev.pileus.model.rolling;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subscription;
import dev.pileus.model.connections.ClientName;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.hosts.HostAccess;
import dev.pileus.model.hosts.HostCommands;
import dev.pileus.model.rolling.plan.RollingPlan;
import dev.pileus.model.rolling.plan.RollingPlanner;
import dev.pileus.model.rolling.state.Hold;
import dev.pileus.model.rolling.state.Hold.Choice;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.rolling.state.RunDraft;
import dev.pileus.model.rolling.state.RunMarker;
import dev.pileus.model.rolling.state.RunState;
import dev.pileus.model.rolling.state.RunStore;
import dev.pileus.model.rolling.state.VersionBoard;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.RefusedException;
import dev.pileus.model.text.Remark;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Starts, resumes and steers the rolling maintenance of one cluster. Thread-safe. All methods but
/// [#state] and [#subscribe] may block on files or the network. Creating it starts nothing.
public final class RollingRunner implements RollingControl {
    private final RunStore store;
    private final ClusterAccess cluster;
    private final RunJournal journal;
    private final RunContext context;
    private @Nullable RunDriver driver;

    RollingRunner(
            RunStore store,
            ClusterAccess cluster,
            HostJobs jobs,
            InstantSource time,
            Supplier<String> holder) {
        this.store = store;
        this.cluster = cluster;
        journal = new RunJournal(store::save);
        context = new RunContext(journal, cluster, jobs, time, holder);
    }

    /// Creates the runner of a connection, which must stay open until the runner is closed.
    ///
    /// @param directory the console's configuration directory
    public static RollingRunner of(
            ClusterConnection connection, Path directory, InstantSource time) {
        return of(connection, directory, time, ClusterImage::nothing);
    }

    /// Creates the runner of a connection whose cluster is being watched.
    ///
    /// @param watched returns the newest live image, on any thread; it tells since when a member
    ///   has been silent
    public static RollingRunner of(
            ClusterConnection connection,
            Path directory,
            InstantSource time,
            Supplier<ClusterImage> watched) {
        var store = RunStore.of(directory, connection);
        var cluster = new ApiClusterAccess(connection, directory, time, watched);
        return new RollingRunner(
                store,
                cluster,
                ShellJobs.along(connection.route()),
                time,
                () -> ClientName.of(connection));
    }

    /// Returns the newest state; empty before [#load] or [#start], and if there is no run.
    @Override
    public Optional<RunState> state() {
        return journal.current();
    }

    /// Delivers the current state, if any, and then every change, in order and on any thread. The
    /// subscriber must return quickly, and must not call methods that block.
    @Override
    public Subscription subscribe(Consumer<RunState> subscriber) {
        return journal.subscribe(subscriber);
    }

    /// Reads the saved run, without executing it or asking a server. An unfinished run gets the
    /// status `ELSEWHERE` if another console executes it, else `INTERRUPTED`.
    ///
    /// @throws RefusedException if the file is of a newer version, cannot be read, or was damaged
    ///   and has now been set aside
    @Override
    public synchronized Optional<RunState> load() {
        if (!isDriving()) {
            var idle = store.isLocked() ? RunState.Status.ELSEWHERE : RunState.Status.INTERRUPTED;
            journal.reset(
                    store.load()
                            .map(run ->
                                    run.hasEnded() ? run : run.edit(draft -> draft.status(idle))));
        }
        return state();
    }

    /// Reads why the saved run was paused when it was last saved; empty if it was not.
    @Override
    public Optional<Hold> savedHold() {
        return store.load().flatMap(RunState::hold);
    }

    /// Computes the preview of a run from fresh data. Changes nothing. A cluster that cannot be
    /// read is an obstacle.
    @Override
    public RollingPlan plan(RollingRequest request) {
        return new RollingPlanner(request, cluster.survey()).plan();
    }

    /// Checks the hosts of a plan as the run does at its start, and changes nothing on them.
    ///
    /// @return one remark for each host that cannot be used
    /// @throws RefusedException if the connection is read-only
    @Override
    public List<Remark> testHosts(RollingPlan plan) {
        return cluster.guarded(true, () -> new HostCheck(context).test(plan));
    }

    /// Asks every member for its version.
    @Override
    public VersionBoard versions(ClusterImage image) {
        return VersionReader.read(cluster, image);
    }

    /// Starts a run. The administrator must have seen the plan's cautions and ticked its
    /// confirmation statement, if it has one. Returns once the run is saved and its marker profile
    /// locks the cluster.
    ///
    /// @param production whether the administrator has confirmed that a production cluster is meant
    /// @throws RefusedException if the plan has obstacles, the connection's read-only or production
    ///   mark forbids it, another run has not ended, or a job of another console has come first
    @Override
    public synchronized void start(RollingPlan plan, boolean production) {
        if (!plan.canStart()) {
            throw new RefusedException(plan.obstacles());
        }
        var refusals = cluster.refusals(production);
        if (!refusals.isEmpty()) {
            throw new RefusedException(refusals);
        }
        drive(() -> {
            if (store.load().filter(run -> !run.hasEnded()).isPresent()) {
                throw new RefusedException(Phrase.of("rollingrun.refused.unfinished"));
            }
            begin(plan, production);
        });
    }

    /// Saves the run and then creates the marker profile that locks the cluster, so that no marker
    /// is left without a saved run.
    private void begin(RollingPlan plan, boolean production) {
        var earlier = cluster.marker();
        if (earlier.isPresent()) {
            throw new RefusedException(List.of(earlier.get().remark()));
        }
        journal.begin(context.newRun(plan, production));
        try {
            context.claimMarker(production);
        } catch (RefusedException lost) {
            journal.save(draft -> {
                draft.status(RunState.Status.STOPPED);
                lost.remarks().forEach(draft::note);
            });
            throw lost;
        }
        var refusal = CompetingWork.refusal(cluster, plan.baseline(), CompetingWork.GIVING_WAY);
        if (refusal.isPresent()) {
            journal.save(draft -> draft.note(refusal.get()));
            context.end(RunState.Status.STOPPED);
            throw new RefusedException(List.of(refusal.get()));
        }
    }

    /// Continues executing the saved run. A run that was paused for the administrator's answer
    /// stays paused.
    ///
    /// @throws RefusedException if there is no run to resume, or another console executes it
    @Override
    public synchronized void attach() {
        if (!isDriving()) {
            drive(this::adopt);
        }
    }

    /// Continues executing the saved run. If it is paused and the pause offers the answer `RESUME`,
    /// gives that answer.
    public synchronized void resume() {
        attach();
        state().flatMap(RunState::hold)
                .filter(hold -> hold.choices().contains(Choice.RESUME))
                .ifPresent(hold -> choose(hold, Choice.RESUME));
    }

    private void adopt() {
        var saved =
                store.load()
                        .filter(run -> !run.hasEnded())
                        .orElseThrow(
                                () -> new RefusedException(Phrase.of("rollingrun.refused.none")));
        journal.begin(Decisions.resumed(saved));
    }

    /// Applies the administrator's answer to a paused run.
    ///
    /// @param seen the hold that the administrator has read
    /// @return false, without any effect, if the run has continued or asks something else by now
    /// @throws IllegalArgumentException if the hold does not offer the choice
    @Override
    public synchronized boolean choose(Hold seen, Choice choice) {
        if (!seen.choices().contains(choice)) {
            throw new IllegalArgumentException(choice + " is not among " + seen.choices());
        }
        return driver != null && driver.betweenSteps(() -> Decisions.answer(context, seen, choice));
    }

    /// Requests a pause before the next group of members or the next phase, or withdraws the
    /// request. An update that has begun continues until all members serve one version.
    @Override
    public void pause(boolean wanted) {
        change(draft -> draft.pauseRequested(wanted));
    }

    /// Sets whether each following member, or group of members, waits for the administrator's
    /// approval.
    @Override
    public void askBeforeEach(boolean wanted) {
        change(draft -> draft.request(request -> request.asking(wanted)));
    }

    /// Replaces the host access and the host commands, for instance after a failure. A changed SSH
    /// destination is checked before it is used.
    ///
    /// @throws RefusedException unless the run is paused, or if they cannot be used
    @Override
    public synchronized void amend(HostAccess access, HostCommands commands) {
        if (driver == null
                || !driver.betweenSteps(() -> Decisions.amend(context, access, commands))) {
            throw new RefusedException(Phrase.of("rollingrun.refused.notPaused"));
        }
    }

    private synchronized void change(Consumer<RunDraft> change) {
        if (isDriving()) {
            journal.save(change);
        }
    }

    /// Ends the run permanently, even an interrupted one, and deletes its marker profile. Nothing
    /// is undone, and begun operations and host commands continue; see [RunState#leftBehind].
    ///
    /// @throws RefusedException if another console executes the run
    @Override
    public synchronized void stop() {
        close();
        try (var _ = store.lock()) {
            var saved = store.load().filter(run -> !run.hasEnded());
            if (saved.isPresent()) {
                journal.reset(saved);
                context.end(RunState.Status.STOPPED);
            }
        }
    }

    /// Reads the marker profile with which a run locks the cluster; empty if there is none.
    ///
    /// @throws RefusedException if the cluster cannot be read
    @Override
    public Optional<RunMarker> marker() {
        return cluster.marker();
    }

    /// Deletes the marker profile (the cluster's lock) of a console that is gone, so that a run can
    /// start or resume here. If that console still runs, it pauses before its next step. Does
    /// nothing if the marker belongs to another run by now.
    ///
    /// @throws RefusedException if the connection's read-only or production mark, or the server,
    ///   forbids it
    @Override
    public void release(RunMarker seen, boolean production) {
        cluster.release(seen.run(), production);
    }

    /// Stops executing the run, which stays saved and can be resumed.
    @Override
    public synchronized void close() {
        if (driver != null) {
            driver.close();
            driver = null;
        }
    }

    private boolean isDriving() {
        return driver != null && driver.isAlive();
    }

    private void drive(Runnable prepare) {
        if (isDriving() && state().filter(RunState::hasEnded).isEmpty()) {
            throw new RefusedException(Phrase.of("rollingrun.refused.unfinished"));
        }
        close();
        var lock = store.lock();
        try {
            prepare.run();
        } catch (RuntimeException failure) {
            lock.close();
            throw failure;
        }
        driver = RunDriver.start(context, lock);
    }
}
