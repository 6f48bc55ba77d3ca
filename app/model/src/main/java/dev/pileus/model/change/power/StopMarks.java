package dev.pileus.model.change.power;

import dev.pileus.api.Instance;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.power.PauseMark.Work;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps a [PauseMark] on an instance while it is stopped for work other than a backup. Such an
/// instance is reported after a crash, but never started unasked: the server may still be moving
/// it, or its copy may run in another cluster.
public final class StopMarks {
    private static final Logger LOG = LoggerFactory.getLogger(StopMarks.class);

    /// How long a plan waits for a move.
    private static final Duration LONGEST_WORK = Duration.ofHours(6);

    private StopMarks() {}

    /// Marks an instance that stays in its project.
    public static void set(StepContext context, Instance instance, Work work) {
        set(context, instance, work, instance.project());
    }

    /// Marks an instance that must run after the work. Only notes a failure to store the mark,
    /// since an instance must be able to leave a full pool.
    ///
    /// @param project the instance's project after the work
    /// @throws FailedException if another run holds the instance
    public static void set(StepContext context, Instance instance, Work work, String project) {
        var key = InstanceKey.of(instance);
        var now = InstantSource.system().instant();
        if (PauseMark.of(instance)
                .filter(other -> other.isActive(instance, now) && !other.isOfOwnWork())
                .isPresent()) {
            throw new FailedException(Phrase.of("pause.busy", key.title()));
        }
        var longest = LONGEST_WORK.plus(ShutdownLimit.forDiskWork(instance).duration());
        var mark =
                PauseMark.own(instance, true, now, longest)
                        .forWork(work, project.equals(key.project()) ? null : project);
        try {
            PauseMark.edit(context.server(), key, _ -> Optional.of(mark.text()));
        } catch (ClientException | FailedException failure) {
            var unmarked = Phrase.of("pause.mark.unset", key.title(), ErrorTexts.of(failure));
            context.readBack().note(unmarked);
        }
    }

    /// Ends this process's mark: removes it if the instance runs, and otherwise lets it expire, so
    /// that Health reports the instance at once. Only logs a failure.
    public static void end(ServerApi server, InstanceKey key) {
        replaceOwn(
                server,
                key,
                found ->
                        PauseMark.of(found)
                                .filter(mark -> mark.holds(found))
                                .map(PauseMark::expired));
    }

    /// Removes this process's mark from an instance that must not be started. Only logs a failure.
    public static void remove(ServerApi server, InstanceKey key) {
        replaceOwn(server, key, _ -> Optional.empty());
    }

    private static void replaceOwn(
            ServerApi server, InstanceKey key, Function<Instance, Optional<PauseMark>> next) {
        try {
            PauseMark.edit(
                    server,
                    key,
                    found ->
                            PauseMark.of(found).filter(PauseMark::isOfOwnWork).isPresent()
                                    ? next.apply(found).map(PauseMark::text)
                                    : Optional.ofNullable(found.config().get(PauseMark.KEY)));
        } catch (ClientException | FailedException failure) {
            LOG.warn(
                    "{} keeps the mark of its stop, which a start makes void",
                    key.title(),
                    failure);
        }
    }

    /// Returns a sentence for each instance that interrupted work has left stopped.
    public static List<Phrase> leftStopped(List<Instance> instances, Instant now) {
        return instances.stream().flatMap(instance -> leftStopped(instance, now).stream()).toList();
    }

    private static Optional<Phrase> leftStopped(Instance instance, Instant now) {
        return PauseMark.of(instance)
                .filter(mark -> mark.holds(instance) && mark.isAbandoned(now))
                .map(PauseMark::work)
                .map(work ->
                        Phrase.of(
                                "pause.work.report", headline(instance, work, true), advice(work)));
    }

    /// Returns the statement that an instance is stopped.
    ///
    /// @param left whether the run has ended
    public static Phrase headline(Instance instance, Work work, boolean left) {
        var noun =
                switch (work) {
                    case MOVE -> "pause.work.move";
                    case DISK -> "pause.work.disk";
                    case TRANSFER -> "pause.work.transfer";
                };
        return Phrase.of(
                left ? "pause.work.left" : "pause.work.busy",
                InstanceKey.of(instance).title(),
                Phrase.of(noun));
    }

    /// Returns what to do about an instance that was left stopped.
    public static Phrase advice(Work work) {
        return Phrase.of(
                work == Work.TRANSFER ? "pause.work.transfer.advice" : "pause.work.left.advice");
    }
}
