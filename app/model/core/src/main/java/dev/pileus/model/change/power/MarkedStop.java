package dev.pileus.model.change.power;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceState.InstanceStateChange;
import dev.pileus.client.ClientException;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.OperationWatch;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.power.PauseMark.Work;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stops an instance for work on it, and starts it again. Meanwhile the instance has a [PauseMark],
/// so that it is reported after a crash. It is never started unasked then: the server may still be
/// moving it, or its copy may run in another cluster. Methods block, and throw as a task does.
///
/// All state is in the mark, so that one step can stop the instance and a later one can start it.
public record MarkedStop(StepContext context, InstanceKey instance) {
    private static final Logger LOG = LoggerFactory.getLogger(MarkedStop.class);

    /// How long a plan waits for a move.
    private static final Duration MAX_WORK = Duration.ofHours(6);

    private static final Duration START_TIMEOUT = Duration.ofHours(6);

    /// Why the instance is stopped.
    ///
    /// @param project where the work leaves the instance; empty if it stays in its project
    public record Purpose(Work work, Optional<String> project) {
        public static Purpose of(Work work) {
            return new Purpose(work, Optional.empty());
        }
    }

    /// Work that has not completed, and the state in which that leaves the instance.
    ///
    /// @param cause the failure of the shutdown or of the work; a failed start is suppressed in it
    public record Setback(Left left, RuntimeException cause) {}

    public enum Left {
        /// The shutdown has failed, so the work has not begun.
        NOT_STOPPED,
        /// The work may still be running.
        KEPT_STOPPED,
        STARTED_AGAIN,
        START_FAILED,
        /// The start was requested, but its end was not seen.
        START_UNKNOWN
    }

    /// Marks the instance, shuts it down, and does the work. After a success it stays stopped and
    /// marked, for the caller to [#start] it where it is then. After a failure it is started again,
    /// even if the user has cancelled.
    ///
    /// @param found the instance as it has just been read
    /// @return empty if the work has completed
    /// @throws FailedException if another run holds the instance
    public Optional<Setback> stopFor(
            Instance found, Purpose purpose, ShutdownLimit limit, Runnable work) {
        // A mark would blame this work for a stop that has happened since the plan.
        if (found.isUp()) {
            mark(found, purpose);
        }
        try {
            InstanceStop.resumeIfPaused(context, found);
            InstanceStop.shutDown(context, limit);
        } catch (ClientException | FailedException failure) {
            endMark();
            return Optional.of(new Setback(Left.NOT_STOPPED, failure));
        }
        try {
            work.run();
            return Optional.empty();
        } catch (ClientException | FailedException failure) {
            return Optional.of(new Setback(recover(failure), failure));
        }
    }

    private Left recover(RuntimeException failure) {
        // A start during a move can abort it, or write to the disk that the server then deletes.
        if (OperationWatch.mayHaveTakenEffect(failure)) {
            return Left.KEPT_STOPPED;
        }
        try {
            new MarkedStop(context.uncancellable(), instance).start();
            return Left.STARTED_AGAIN;
        } catch (ClientException | FailedException unstarted) {
            failure.addSuppressed(unstarted);
            return OperationWatch.mayHaveTakenEffect(unstarted)
                    ? Left.START_UNKNOWN
                    : Left.START_FAILED;
        }
    }

    /// Starts the instance, and ends its mark whether or not that succeeds.
    public void start() {
        try {
            requestStart();
        } finally {
            endMark();
        }
    }

    /// Passes the mark to the instance's copy, and starts that instead. The copy keeps no mark if
    /// it does not start, since the caller may then return to the original.
    public void handOver(MarkedStop copy, Purpose purpose) {
        var key = copy.instance;
        copy.mark(
                copy.context.server().instances().get(key.project(), key.name()).value(), purpose);
        removeMark();
        try {
            copy.requestStart();
        } finally {
            copy.removeMark();
        }
    }

    private void requestStart() {
        var start = new InstanceStateChange("start", 0, false, false);
        var accepted =
                context.server().instances().change(instance.project(), instance.name(), start);
        context.finish(accepted, START_TIMEOUT);
    }

    /// Marks the instance as one that must run after the work. Only notes a failure to store the
    /// mark, since an instance must be able to leave a full pool.
    ///
    /// @throws FailedException if another run holds the instance
    public void mark(Instance found, Purpose purpose) {
        var now = InstantSource.system().instant();
        if (PauseMark.isBusy(found, now)) {
            throw new FailedException(Phrase.of("pause.busy", instance.title()));
        }
        var limit = MAX_WORK.plus(ShutdownLimit.forDiskWork(found).duration());
        var otherProject = purpose.project().filter(project -> !project.equals(instance.project()));
        var mark =
                PauseMark.own(found, true, now, limit)
                        .forWork(purpose.work(), otherProject.orElse(null));
        try {
            PauseMark.edit(context.server(), instance, _ -> Optional.of(mark.text()));
        } catch (ClientException | FailedException failure) {
            var unmarked = Phrase.of("pause.mark.unset", instance.title(), ErrorTexts.of(failure));
            context.readBack().note(unmarked);
        }
    }

    /// Ends this process's mark: removes it if the instance runs, and otherwise lets it expire, so
    /// that Health reports the instance at once. Only logs a failure.
    public void endMark() {
        replaceMark(found ->
                PauseMark.of(found).filter(mark -> mark.holds(found)).map(PauseMark::expired));
    }

    /// Removes this process's mark from an instance that must not be started. Only logs a failure.
    public void removeMark() {
        replaceMark(_ -> Optional.empty());
    }

    private void replaceMark(Function<Instance, Optional<PauseMark>> next) {
        try {
            PauseMark.edit(
                    context.server(),
                    instance,
                    found ->
                            PauseMark.of(found).filter(PauseMark::isOfOwnWork).isPresent()
                                    ? next.apply(found).map(PauseMark::text)
                                    : Optional.ofNullable(found.config().get(PauseMark.KEY)));
        } catch (ClientException | FailedException failure) {
            LOG.warn(
                    "{} keeps the mark of its stop, which a start makes void",
                    instance.title(),
                    failure);
        }
    }
}
