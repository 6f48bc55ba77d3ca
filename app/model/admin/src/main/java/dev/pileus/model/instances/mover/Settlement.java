package dev.pileus.model.instances.mover;

import dev.pileus.api.Instance;
import dev.pileus.base.Retry;
import dev.pileus.client.ClientException;
import dev.pileus.client.exports.ExportSource;
import dev.pileus.model.archives.twins.Twins;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.OperationWatch;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.move.MoveMark;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Ends a move from its marks and from what the cluster holds, whichever console has begun it.
///
/// A move whose instances and whole volumes are all on the target is completed, and any other is
/// taken back. No instance is started there before, so the source is still whole in the second
/// case. Each step can be repeated. The service is started before anything is deleted, and the
/// marks go last.
public final class Settlement {
    private static final Logger LOG = LoggerFactory.getLogger(Settlement.class);
    private static final Retry OPERATIONS =
            Retry.every(Duration.ofMillis(500)).within(MoveMark.LIMIT);

    private final StepContext cancellable;
    private final StepContext context;
    private final InstanceWork work;
    private final MoveMark move;

    /// Prepares the end of a move.
    ///
    /// @param move the mark of any of its instances
    public Settlement(StepContext context, MoveMark move) {
        this.cancellable = context;
        this.context = context.uncancellable();
        this.move = move;
        work = new InstanceWork(this.context);
    }

    /// Ends the abandoned moves from or to a member. Only logs a failure: a move that needs one of
    /// their instances tries again, and reports it.
    public static void ofAbandoned(StepContext context, String member) {
        for (var mark : MoveMark.all(context.server().instances().list())) {
            if (mark.concerns(member) && mark.isAbandoned(InstantSource.system().instant())) {
                try {
                    new Settlement(context, mark).finish();
                } catch (ClientException | FailedException failure) {
                    LOG.warn("The move of {} cannot be ended", mark.instance().title(), failure);
                }
            }
        }
    }

    /// Waits for what the servers still do for the move, and ends it. Blocks.
    ///
    /// @return whether it was completed, rather than taken back
    /// @throws FailedException or [ClientException] if it cannot be ended now; its marks then stay
    public boolean finish() {
        OPERATIONS.until(() -> cancellable.isStopped() || !hasOperation());
        if (cancellable.isStopped() && hasOperation()) {
            throw new FailedException(Phrase.of("plan.stopped"));
        }
        return end();
    }

    /// Works as [#finish], for a move of which no request is open.
    boolean end() {
        for (var key : move.fellows()) {
            if (work.find(key).isEmpty() && !isBetweenNames(key)) {
                requireNotRenamed(key);
                serverCopy(key).ifPresent(copy -> work.rename(InstanceKey.of(copy), key));
            }
        }
        var named = named();
        boolean arrived =
                !named.isEmpty()
                        && named.stream().allMatch(this::isOnTarget)
                        && move.fellows().stream()
                                .allMatch(key -> isAmong(key, named) || !isBetweenNames(key))
                        && witness().map(MovingVolume::isWhole).orElse(true);
        if (arrived) {
            complete(_ -> {});
        } else {
            takeBack(false);
        }
        return arrived;
    }

    /// Only the user knows whether a renamed instance is the one to keep.
    private void requireNotRenamed(InstanceKey key) {
        var all = context.server().instances().list();
        for (var found : all) {
            if (MoveMark.ofRenamed(found, all).filter(mark -> isMarkOf(key, mark)).isPresent()) {
                throw new FailedException(Phrase.of("move.renamed", key.title(), found.name()));
            }
        }
    }

    private boolean isMarkOf(InstanceKey key, MoveMark mark) {
        return mark.id().equals(move.id()) && mark.instance().equals(key);
    }

    /// Records that the volumes on the target are whole, once the instances are there too. Without
    /// that, an instance that someone else has moved may be using an early copy.
    ///
    /// @throws FailedException if an instance has run since its stop
    void commit() {
        if (witness().isPresent()) {
            move.fellows().forEach(key -> work.requireUntouched(key, move));
            witness().get().setWhole(true);
        }
    }

    /// Returns the volume that holds the record for all: the last one to lose its mark.
    private Optional<MovingVolume> witness() {
        return move.volumes().reversed().stream()
                .findFirst()
                .map(volume -> new MovingVolume(context, move, volume));
    }

    /// Ignores websocket operations: a terminal may stay open, and each copy has a task too.
    private boolean hasOperation() {
        return context.server().operations().list().stream()
                .filter(operation ->
                        !operation.isFinished() && operation.operationClass().equals("task"))
                .anyMatch(move::isSubjectOf);
    }

    /// Returns the instances that have their own names and still belong to this move.
    private List<Instance> named() {
        return move.fellows().stream().flatMap(key -> ours(key).stream()).toList();
    }

    private Optional<Instance> ours(InstanceKey key) {
        return work.find(key)
                .filter(found ->
                        MoveMark.of(found).filter(mark -> mark.id().equals(move.id())).isPresent());
    }

    private Optional<Instance> serverCopy(InstanceKey key) {
        return context.server().instances().list().stream()
                .filter(found -> MoveMark.isServerCopy(InstanceKey.of(found)))
                .filter(found -> MoveMark.of(found).filter(mark -> isMarkOf(key, mark)).isPresent())
                .findFirst();
    }

    private static boolean isAmong(InstanceKey key, List<Instance> instances) {
        return instances.stream().map(InstanceKey::of).anyMatch(key::equals);
    }

    private boolean isBetweenNames(InstanceKey key) {
        return work.find(key).isEmpty() && ours(move.aside(key)).isPresent();
    }

    private boolean isOnTarget(Instance instance) {
        return instance.location().equals(move.to());
    }

    private static MoveMark markOf(Instance instance) {
        return MoveMark.of(instance).orElseThrow();
    }

    private static boolean hasRun(Instance instance) {
        return instance.isUp() || markOf(instance).wasStarted(instance);
    }

    /// Starts the instances on the target, and deletes the originals. If the first one does not
    /// start, the move is taken back instead.
    ///
    /// @param started is told of each start
    void complete(Consumer<InstanceKey> started) {
        var named = named();
        boolean untouched = named.stream().noneMatch(Settlement::hasRun);
        var unstarted = new ArrayList<Phrase>();
        for (var instance : named) {
            var key = InstanceKey.of(instance);
            try {
                var mark = markOf(instance);
                if (Replacement.isParked(instance)) {
                    var original =
                            Replacement.isBare(instance)
                                    ? work.read(move.aside(key))
                                    : ours(move.aside(key)).orElse(instance);
                    work.update(key, _ -> Replacement.unparked(original));
                    mark = markOf(original);
                }
                if (!instance.isUp() && mark.runs()) {
                    work.start(key);
                    untouched = false;
                    started.accept(key);
                }
            } catch (ClientException | FailedException failure) {
                if (OperationWatch.mayHaveTakenEffect(failure)) {
                    throw failure;
                }
                var words = ErrorTexts.of(failure);
                if (hasRun(instance)) {
                    // A failed start changes the last use too, so either copy may be the one to
                    // keep.
                    throw new FailedException(
                            Phrase.of(
                                    "move.notStarted.kept",
                                    key.title(),
                                    move.to(),
                                    move.from(),
                                    words));
                }
                if (untouched) {
                    takeBack(true);
                    throw new EndedException(
                            Phrase.of(
                                    "move.notStarted.back",
                                    key.title(),
                                    move.to(),
                                    move.from(),
                                    words));
                }
                unstarted.add(Phrase.of("members.move.notStarted", key.title(), move.to()));
                unstarted.add(words);
            }
        }
        cleanUp(move.to());
        if (!unstarted.isEmpty()) {
            throw new EndedException(new Phrase.Joined(" ", unstarted));
        }
    }

    /// Returns the instances to the source, starts them, and deletes the copies.
    ///
    /// @param unused whether no instance is known to have run on the target, although a failed
    ///   start has changed its last use
    private void takeBack(boolean unused) {
        var arrived = named().stream().filter(this::isOnTarget).toList();
        if (!unused && arrived.stream().anyMatch(Settlement::hasRun)) {
            throw new FailedException(Phrase.of("move.split", move.from(), move.to()));
        }
        for (var key : move.fellows()) {
            returnToSource(key, isAmong(key, arrived));
        }
        if (!arrived.isEmpty()) {
            witness().ifPresent(volume -> volume.setWhole(false));
        }
        var unstarted = new ArrayList<Phrase>();
        for (var instance : named()) {
            var key = InstanceKey.of(instance);
            if (Replacement.isParked(instance)) {
                work.update(key, Replacement::unparked);
            }
            try {
                if (markOf(instance).runs() && !instance.isUp()) {
                    work.start(key);
                }
            } catch (ClientException | FailedException failure) {
                if (OperationWatch.mayHaveTakenEffect(failure)) {
                    throw failure;
                }
                unstarted.add(
                        Phrase.of(
                                "move.notStarted.home",
                                key.title(),
                                move.from(),
                                ErrorTexts.of(failure)));
            }
        }
        cleanUp(move.from());
        if (!unstarted.isEmpty()) {
            throw new EndedException(new Phrase.Joined(" ", unstarted));
        }
    }

    private void returnToSource(InstanceKey key, boolean arrived) {
        if (ours(move.aside(key)).isEmpty()) {
            if (arrived) {
                work.onceStopped(() -> work.move(key, move.from()));
            }
            return;
        }
        if (arrived) {
            work.onceStopped(() -> work.set(key, _ -> Replacement.PARKING));
            work.onceStopped(() -> work.rename(key, move.copy(key)));
        }
        if (work.find(key).isEmpty()) {
            work.rename(move.aside(key), key);
        }
    }

    /// Deletes all that the move has added, given the member on which it has ended. The instances
    /// get their keys also if a dead member keeps a leftover.
    private void cleanUp(String member) {
        var named = named();
        boolean clean = false;
        try {
            for (var instance : named) {
                removeTraces(instance);
            }
            for (var key : move.fellows()) {
                ours(move.copy(key)).ifPresent(copy -> deleteRedundant(copy, key));
                ours(move.aside(key)).ifPresent(original -> deleteRedundant(original, key));
                if (member.equals(move.from())) {
                    serverCopy(key).ifPresent(copy -> deleteRedundant(copy, key));
                }
            }
            if (!named.isEmpty()) {
                move.volumes()
                        .forEach(volume -> new MovingVolume(context, move, volume).keepOn(member));
            }
            clean = true;
        } finally {
            for (var instance : named) {
                release(instance, clean);
            }
        }
    }

    private void removeTraces(Instance instance) {
        var key = InstanceKey.of(instance);
        work.deleteSnapshots(key, move.prefix());
        if (!isOnTarget(instance)) {
            new MoveExport(context, move, ExportSource.instance(key.project(), key.name()))
                    .discard();
        }
    }

    /// Deletes a copy or an original that has not run, if the instance itself exists.
    private void deleteRedundant(Instance redundant, InstanceKey instance) {
        var key = InstanceKey.of(redundant);
        boolean isCopy = !key.equals(move.aside(instance));
        new MoveExport(context, move, ExportSource.instance(key.project(), key.name())).discard();
        if (work.find(instance).isEmpty()
                || redundant.isUp()
                || (!isCopy && (hasRun(redundant) || !isSucceeded(redundant, instance)))
                || work.hasBackups(key)) {
            throw new FailedException(
                    Phrase.of("move.leftover.kept", key.title(), instance.title()));
        }
        work.delete(key);
    }

    private boolean isSucceeded(Instance original, InstanceKey instance) {
        return work.read(instance)
                .volatileKey(Twins.UUID_KEY)
                .equals(original.volatileKey(Twins.UUID_KEY));
    }

    private void release(Instance instance, boolean clean) {
        var mark = markOf(instance);
        var keys = new HashMap<>(isOnTarget(instance) ? mark.keys() : Map.of());
        keys.put(MoveMark.KEY, clean ? "" : mark.abandoned().text());
        work.set(InstanceKey.of(instance), _ -> keys);
    }

    /// Thrown for a move that has ended, and has left nothing behind, but not as it should.
    static final class EndedException extends FailedException {
        private static final long serialVersionUID = 1L;

        EndedException(Phrase words) {
            super(words);
        }
    }
}
