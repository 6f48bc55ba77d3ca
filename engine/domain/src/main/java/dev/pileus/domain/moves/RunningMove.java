package dev.pileus.domain.moves;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.ApiException;
import dev.pileus.api.Instance;
import dev.pileus.database.Database;
import dev.pileus.database.DatabaseException;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.lifecycle.InstanceSupervisor;
import dev.pileus.domain.instances.power.InstanceRunner;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.members.MemberPhase;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.moves.CopiesRepository.InstanceCopy;
import dev.pileus.domain.moves.MoveService.InstanceStart;
import dev.pileus.domain.peers.Message;
import dev.pileus.domain.peers.Message.Done;
import dev.pileus.domain.peers.Peers;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Moves a running instance with a short downtime: copies it, stops it, copies the difference and
/// starts it on the target. A failure before the stop leaves it running. After a later one, also if
/// it does not start on the target, it is started here again. Thread-safe.
public final class RunningMove {
    private static final Logger LOG = LoggerFactory.getLogger(RunningMove.class);

    private static final Duration CLEAN_SHUTDOWN = Duration.ofMinutes(2);

    private final Database database;
    private final ThisMember here;
    private final KeyedLocks work;
    private final InstanceRunner power;
    private final InstanceMigration migration;
    private final Peers peers;
    private final InstantSource time;

    public RunningMove(
            Database database,
            ThisMember here,
            KeyedLocks work,
            InstanceRunner power,
            InstanceMigration migration,
            Peers peers,
            InstantSource time) {
        this.database = database;
        this.here = here;
        this.work = work;
        this.power = power;
        this.migration = migration;
        this.peers = peers;
        this.time = time;
    }

    /// Moves an instance to the target member, and starts it there unless it was already stopped
    /// before the move.
    ///
    /// @param check called with the instance once it is locked; may throw to refuse the move
    /// @param keys instance configuration keys to set with the new location
    public void run(
            StoredInstance instance,
            Consumer<StoredInstance> check,
            Member target,
            Map<String, String> keys,
            TransferProgress progress)
            throws InterruptedException {
        var stopped = new AtomicReference<@Nullable Instant>();
        try {
            work.alone(
                    instance.id(),
                    held -> {
                        var now = Instances.resident(database, here.id(), instance.id());
                        check.accept(now);
                        migration.carry(
                                held,
                                now,
                                target,
                                MemberPhase.CREATED,
                                keys,
                                progress,
                                () -> stop(held, now, stopped));
                    });
            var since = stopped.get();
            if (since != null) {
                // Starts the instance on the target without holding its lock, which a migration
                // back to this member needs.
                peers.ask(target, new InstanceStart(instance.id()));
                progress.downtime(Duration.between(since, time.instant()));
            }
        } catch (RuntimeException e) {
            if (stopped.get() != null) {
                restart(instance);
            }
            throw e;
        }
        migration.clearSource(instance.id());
    }

    /// Uses force only after a time that the user has set. An instance that outlasts its shutdown
    /// otherwise fails the move, and is started again if it stops within as long again.
    ///
    /// @param stopped receives the time at which the shutdown begins
    private void stop(
            Held held, StoredInstance instance, AtomicReference<@Nullable Instant> stopped)
            throws InterruptedException {
        if (!power.power(instance).isUp()) {
            return;
        }
        stopped.set(time.instant());
        if (!instance.setting(InstanceSupervisor.SHUTDOWN_TIMEOUT).isEmpty()) {
            power.end(held, instance, InstanceSupervisor.timeout(instance));
        } else if (!power.shutDown(held, instance, CLEAN_SHUTDOWN)) {
            power.shutDown(held, instance, CLEAN_SHUTDOWN);
            throw new ApiException(
                    500,
                    "The instance did not shut down within %d seconds: raise its %s"
                            .formatted(
                                    CLEAN_SHUTDOWN.toSeconds(),
                                    InstanceSupervisor.SHUTDOWN_TIMEOUT));
        }
        power.stoppedForAWhile(held, instance);
    }

    /// Starts the instance on this member after a failed move. If the move was committed, first
    /// asks the target to migrate it back, which the target refuses if the instance is running
    /// there.
    private void restart(StoredInstance instance) throws InterruptedException {
        try {
            var location =
                    database.readLatest(reader -> Instances.find(reader, instance.id()))
                            .map(StoredInstance::member)
                            .orElse(here.id());
            if (location != here.id()) {
                peers.ask(
                        member(location),
                        new Undo(
                                instance.id(),
                                here.id(),
                                instance.ownSetting(Instance.CLUSTER_GROUP)));
            }
            work.alone(
                    instance.id(),
                    held -> {
                        var now = Instances.resident(database, here.id(), instance.id());
                        if (!power.power(now).isUp()) {
                            power.start(held, now);
                        }
                    });
        } catch (ApiException | DatabaseException e) {
            LOG.error("{} may be down after a failed move: {}", instance.url(), e.getMessage());
        }
    }

    /// Migrates a stopped instance back to the member that it came from.
    public Done undo(Undo request) throws InterruptedException {
        work.alone(
                request.instance(),
                held ->
                        migration.carry(
                                held,
                                Instances.resident(database, here.id(), request.instance()),
                                member(request.origin()),
                                MemberPhase.CREATED,
                                Map.of(Instance.CLUSTER_GROUP, request.group()),
                                TransferProgress.silent(time)));
        return new Done();
    }

    /// Asks the target members to start the running instances that were moved away just before this
    /// daemon exited. Finds them by their stale copies, which are deleted only after the start.
    /// Must be called only at startup.
    public void recover() {
        database.readLatest(reader -> CopiesRepository.on(reader, here.id())).stream()
                .filter(copy -> !copy.arriving())
                .forEach(this::startElsewhere);
    }

    private void startElsewhere(InstanceCopy copy) {
        var target =
                database.read(reader -> Instances.find(reader, copy.instance()))
                        .filter(instance -> instance.member() != here.id())
                        .filter(instance -> instance.wasUp())
                        .map(instance -> member(instance.member()))
                        .filter(member -> member.phase() == MemberPhase.CREATED);
        try {
            target.ifPresent(member -> peers.ask(member, new InstanceStart(copy.instance())));
        } catch (ApiException e) {
            LOG.warn("{} may be down after an interrupted move: {}", copy.handle(), e.text());
        }
    }

    private Member member(long id) {
        return database.read(reader -> MembersReader.known(reader, id));
    }

    /// Asks the target member of a move to migrate an instance back, because it did not start
    /// there.
    ///
    /// @param group the instance's `volatile.cluster.group` before the move
    @JsonTypeName("RunningMove.Undo")
    public record Undo(long instance, long origin, String group) implements Message.Command {
        @Override
        public Duration timeout() {
            return Duration.ofDays(1);
        }
    }
}
