package dev.pileus.model.instances.mover;

import dev.pileus.api.Instance;
import dev.pileus.client.ClientException;
import dev.pileus.model.archives.MemberUpload;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.OperationWatch;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.power.InstanceStop;
import dev.pileus.model.change.power.PauseMark;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.cluster.ties.RootDisks;
import dev.pileus.model.forecast.move.MoveMark;
import dev.pileus.model.forecast.move.MoveMethod;
import dev.pileus.model.forecast.move.PlannedMove;
import dev.pileus.model.text.Phrase;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;

/// Runs one planned move: it copies what it can while the instances run, stops them, copies the
/// rest, and starts them on the target. At every moment one whole copy exists, and at most one
/// runs. A move that fails is taken back. Use it once.
public final class Mover {
    /// A round that takes longer leaves so many changes that another one is worth its time.
    private static final Duration SHORT_ROUND = Duration.ofSeconds(2);

    private static final int MOST_ROUNDS = 4;

    private final StepContext context;
    private final PlannedMove planned;
    private final Lock bulk;
    private final InstanceWork work;
    private final String id = HexFormat.of().toHexDigits(new SecureRandom().nextInt());
    private final Map<InstanceKey, MoveMark> marks = new LinkedHashMap<>();
    private final Map<InstanceKey, Long> stoppedAt = new HashMap<>();
    private final Map<InstanceKey, Duration> downtimes = new LinkedHashMap<>();

    private boolean copyingAhead;

    public Mover(StepContext context, PlannedMove planned) {
        this(context, planned, new ReentrantLock());
    }

    /// Prepares one of several moves that run at once.
    ///
    /// @param bulk is held while much is copied, which would lengthen the downtime of another move
    Mover(StepContext context, PlannedMove planned, Lock bulk) {
        this.context = context;
        this.planned = planned;
        this.bulk = bulk;
        work = new InstanceWork(context);
    }

    /// Fails if the move would be refused, as far as that shows without any change. Blocks.
    void check(Capabilities capabilities, NeededRoom room) {
        var instances = planned.instances().stream().map(work::read).toList();
        if (MoveMark.all(instances).isEmpty() && !hasArrived(instances)) {
            instances.forEach(this::requireMovable);
            var mark = MoveMark.own(id, planned, instances.getFirst(), now());
            new MoveCheck(context, mark, capabilities, instances).ahead(planned, room);
        }
    }

    private boolean hasArrived(List<Instance> instances) {
        return instances.stream().allMatch(instance -> instance.location().equals(planned.to()));
    }

    /// Blocks until the instances are on the target; does nothing if they are there already.
    ///
    /// @return how long each instance that restarts was down, from the request to shut it down
    ///   until its start
    /// @throws FailedException or [ClientException] if the move has not ended as planned
    public Map<InstanceKey, Duration> run() {
        var instances = read();
        if (!hasArrived(instances)) {
            instances.forEach(this::requireMovable);
            MoveMark.during(id, () -> move(instances));
        }
        return downtimes;
    }

    /// Ends an earlier move of the instances first. One that only a dead member's leftover keeps
    /// open does not prevent a new one, and stays known by that leftover.
    private List<Instance> read() {
        var instances = planned.instances().stream().map(work::read).toList();
        var earlier = MoveMark.all(instances);
        for (var mark : earlier) {
            if (!mark.isAbandoned(now())) {
                throw new FailedException(
                        Phrase.of("move.underway", mark.instance().title(), mark.owner()));
            }
            try {
                new Settlement(context, mark).finish();
            } catch (ClientException | FailedException failure) {
                var instance = work.read(mark.instance());
                if (!mark.volumes().isEmpty()
                        || !instance.isUp()
                        || Replacement.isParked(instance)) {
                    throw unfinished(mark.instance(), failure);
                }
            }
        }
        return earlier.isEmpty()
                ? instances
                : planned.instances().stream().map(work::read).toList();
    }

    private void requireMovable(Instance instance) {
        var title = InstanceKey.of(instance).title();
        var part = planned.part(InstanceKey.of(instance)).orElseThrow();
        if (!instance.location().equals(planned.from())) {
            throw new FailedException(Phrase.of("move.elsewhere", title, instance.location()));
        }
        if (instance.ephemeral() && instance.isUp() && part.method() != MoveMethod.LIVE) {
            throw new FailedException(Phrase.of("members.move.ephemeral", title));
        }
        if (PauseMark.isBusy(instance, now())) {
            throw new FailedException(Phrase.of("pause.busy", title));
        }
    }

    private void move(List<Instance> instances) {
        instances.forEach(instance ->
                marks.put(InstanceKey.of(instance), MoveMark.own(id, planned, instance, now())));
        var mark = marks.values().iterator().next();
        var settlement = new Settlement(context, mark);
        try {
            marks.forEach((key, own) -> work.set(key, found -> claim(found, own)));
            var capabilities = Capabilities.of(context.server().server().get());
            var survey = new MoveSurvey(context, mark, capabilities, instances);
            var move = survey.resolve(planned);
            var lock = survey.isBulky() ? bulk : new ReentrantLock();
            lock.lock();
            try {
                carry(move, carriers(move, instances, capabilities), capabilities);
                settlement.commit();
                settlement.complete(this::noteStart);
            } finally {
                lock.unlock();
            }
        } catch (Settlement.EndedException ended) {
            throw ended;
        } catch (ClientException | FailedException failure) {
            recover(settlement, failure);
        }
    }

    /// Fails if another run has marked the instance since it was read.
    private Map<String, String> claim(Instance found, MoveMark mark) {
        requireMovable(found);
        return Map.of(MoveMark.KEY, mark.text());
    }

    private List<Carrier> carriers(
            PlannedMove move, List<Instance> instances, Capabilities capabilities) {
        boolean fromSnapshots = capabilities.storage().refreshesFromSnapshots();
        var carriers = new ArrayList<Carrier>();
        for (var volume : move.volumes()) {
            var mark = markOf(move.instances().getFirst());
            var moving = new MovingVolume(context, mark, volume.volume());
            moving.markOriginal();
            carriers.add(new VolumeCarrier(mark, volume, moving.on(move.from()), fromSnapshots));
        }
        for (var instance : instances) {
            var part = move.part(InstanceKey.of(instance)).orElseThrow();
            var mark = markOf(part.instance());
            if (part.method() == MoveMethod.ARCHIVE) {
                carriers.add(
                        new ArchivedRoot(
                                mark,
                                RootDisks.pool(instance),
                                MemberUpload.to(context.server(), move.to())));
            } else {
                carriers.add(
                        part.isReplaced()
                                ? new RefreshedRoot(mark, fromSnapshots)
                                : new ServerMove(part, move.to()));
            }
        }
        return carriers;
    }

    private void carry(PlannedMove move, List<Carrier> carriers, Capabilities capabilities) {
        copyingAhead = !move.equals(move.stoppingFirst());
        copyAhead(carriers, capabilities.storage().refreshesFromSnapshots() ? 1 : 2);
        stage(carriers, Carrier::prepareStop);
        copyingAhead = false;
        var stopping = move.parts().stream().filter(part -> !ServerMove.needsNoStop(part)).toList();
        var running = new ArrayList<ShutdownLimit>();
        for (var part : stopping) {
            boolean hasCopies =
                    part.isReplaced()
                            || !move.volumes().isEmpty()
                            || capabilities.instances().movesByRenaming();
            var found = prepareStop(part, hasCopies);
            if (found.isUp()) {
                InstanceStop.resumeIfPaused(context, found);
                running.add(ShutdownLimit.forMove(found));
            }
        }
        requireWanted();
        running.forEach(this::stop);
        stage(carriers, Carrier::copyRest);
        requireWanted();
        if (!move.volumes().isEmpty()) {
            stopping.forEach(
                    part -> work.requireUntouched(part.instance(), markOf(part.instance())));
        }
        for (var carrier : carriers) {
            carrier.switchOver(context);
            if (carrier instanceof ServerMove byServer) {
                byServer.downtime()
                        .ifPresent(down -> downtimes.put(move.instances().getFirst(), down));
            }
        }
    }

    /// Ends early if the instances change as much as a round can copy.
    ///
    /// @param leastRounds without snapshots, the first refresh of a copy reads all its files
    private void copyAhead(List<Carrier> carriers, int leastRounds) {
        var last = MoveMark.LIMIT;
        for (int round = 1; round <= MOST_ROUNDS; round++) {
            long begun = System.nanoTime();
            int current = round;
            stage(carriers, (carrier, within) -> carrier.copyAhead(within, current));
            var took = Duration.ofNanos(System.nanoTime() - begun);
            if (round >= leastRounds
                    && (took.compareTo(SHORT_ROUND) < 0
                            || took.multipliedBy(2).compareTo(last) > 0)) {
                return;
            }
            last = took;
        }
    }

    private void stage(List<Carrier> carriers, BiConsumer<Carrier, StepContext> work) {
        for (var carrier : carriers) {
            requireWanted();
            work.accept(carrier, context);
        }
    }

    private void requireWanted() {
        if (context.isStopped()) {
            throw new FailedException(Phrase.of("plan.stopped"));
        }
    }

    /// Brings an instance's mark up to date, and parks it where that matters. Returns the instance
    /// as it was.
    private Instance prepareStop(PlannedMove.Part part, boolean hasCopies) {
        var before = new AtomicReference<Instance>();
        work.set(
                part.instance(),
                found -> {
                    var mark = MoveMark.of(found).filter(own -> own.id().equals(id));
                    if (mark.isEmpty() || (found.ephemeral() && found.isUp())) {
                        throw new FailedException(
                                Phrase.of("move.disturbed", part.instance().title()));
                    }
                    before.set(found);
                    var keys = new HashMap<String, String>();
                    var held = Map.<String, String>of();
                    if (hasCopies || Replacement.isAffected(found)) {
                        keys.putAll(Replacement.PARKING);
                        held = Replacement.held(found, work.projectRules(found.project()));
                    }
                    keys.put(MoveMark.KEY, mark.get().beforeStop(found, part, held).text());
                    return keys;
                });
        return Objects.requireNonNull(before.get());
    }

    private void stop(ShutdownLimit limit) {
        stoppedAt.put(limit.instance(), System.nanoTime());
        try {
            InstanceStop.shutDown(context, limit);
        } catch (InstanceStop.SlowShutdownException slow) {
            InstanceStop.awaitLate(context, limit);
            throw slow;
        }
    }

    private void noteStart(InstanceKey key) {
        var stop = stoppedAt.get(key);
        if (stop != null) {
            downtimes.put(key, Duration.ofNanos(System.nanoTime() - stop));
        }
    }

    /// Ends the move after a failure. Returns if only an answer was lost, or if only the copy ahead
    /// has failed and the move succeeds without it.
    private void recover(Settlement settlement, RuntimeException failure) {
        var first = planned.instances().getFirst();
        boolean completed;
        try {
            completed =
                    OperationWatch.mayHaveTakenEffect(failure)
                            ? settlement.finish()
                            : settlement.end();
        } catch (Settlement.EndedException ended) {
            throw ended;
        } catch (ClientException | FailedException stuck) {
            failure.addSuppressed(stuck);
            // Incus refuses every change of an instance that has ignored its shutdown.
            throw failure instanceof InstanceStop.SlowShutdownException
                    ? failure
                    : unfinished(first, failure);
        }
        if (!completed && copyingAhead && !context.isStopped()) {
            // A snapshot needs room on the source, and a server may refuse a second instance.
            downtimes.putAll(new Mover(context, planned.stoppingFirst(), bulk).run());
            context.readBack()
                    .note(Phrase.of("move.stoppedFirst", first.title(), ErrorTexts.of(failure)));
        } else if (!completed) {
            throw new FailedException(
                    Phrase.of(
                            "move.takenBack",
                            first.title(),
                            planned.from(),
                            ErrorTexts.of(failure)));
        }
    }

    private static FailedException unfinished(InstanceKey key, RuntimeException cause) {
        var failure =
                new FailedException(
                        Phrase.of("members.move.leftStopped", key.title(), ErrorTexts.of(cause)));
        failure.initCause(cause);
        return failure;
    }

    private MoveMark markOf(InstanceKey key) {
        return Objects.requireNonNull(marks.get(key));
    }

    private static Instant now() {
        return InstantSource.system().instant();
    }
}
