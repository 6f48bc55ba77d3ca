package dev.pileus.domain.evacuation;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.ApiException;
import dev.pileus.api.Instance;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.lifecycle.InstanceSupervisor;
import dev.pileus.domain.instances.power.InstanceRunner;
import dev.pileus.domain.members.MemberPhase;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.moves.SharedMigration;
import dev.pileus.domain.peers.Message;
import dev.pileus.domain.peers.Message.Done;
import dev.pileus.domain.peers.MessageHandlers;
import dev.pileus.domain.peers.Peers;
import dev.pileus.domain.volumes.VolumeCustody;
import dev.pileus.domain.volumes.Volumes;
import dev.pileus.domain.warnings.WarningType;
import dev.pileus.domain.warnings.WarningsService;
import dev.pileus.domain.warnings.WarningsService.WarningSubject;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Carries out the [Takeover]s that are assigned to this member: fences the offline member, moves
/// the instance here, and starts it. Thread-safe.
public final class TakeoverService {
    private static final Logger LOG = LoggerFactory.getLogger(TakeoverService.class);

    private final Database database;
    private final ThisMember here;
    private final KeyedLocks work;
    private final InstanceRunner power;
    private final InstanceVolumes volumes;
    private final VolumeCustody custody;
    private final WarningsService warnings;
    private final EventHub events;

    public TakeoverService(
            Database database,
            ThisMember here,
            KeyedLocks work,
            InstanceRunner power,
            InstanceVolumes volumes,
            VolumeCustody custody,
            WarningsService warnings,
            EventHub events) {
        this.database = database;
        this.here = here;
        this.work = work;
        this.power = power;
        this.volumes = volumes;
        this.custody = custody;
        this.warnings = warnings;
        this.events = events;
    }

    /// Continues the takeovers whose request was lost or whose work was interrupted. Called
    /// periodically.
    public void resume() throws InterruptedException {
        for (var takeover : database.read(Takeover::all)) {
            if (takeover.target() == here.id()) {
                work.unlessBusy(takeover.instance(), this::run);
            }
        }
    }

    /// Registers the handler of [Proceed] messages, with which another member asks this one to
    /// carry out its takeover of an instance.
    public void answer(MessageHandlers handlers) {
        handlers.on(
                Proceed.class,
                (wanted, _) -> {
                    work.alone(wanted.instance(), this::run);
                    return new Done();
                });
    }

    /// Has a member carry out its takeover of an instance, and waits for it. The outcome is in the
    /// database.
    void request(Peers peers, long member, long instance) throws InterruptedException {
        if (member == here.id()) {
            work.alone(instance, this::run);
        } else {
            peers.ask(
                    database.read(reader -> MembersReader.known(reader, member)),
                    new Proceed(instance));
        }
    }

    private void run(Held held) {
        assigned(held, Takeover.Stage.FENCING).ifPresent(this::move);
        assigned(held, Takeover.Stage.STARTING).ifPresent(takeover -> start(held, takeover));
    }

    private Optional<Takeover> assigned(Held held, Takeover.Stage stage) {
        return database.readLatest(reader -> Takeover.find(reader, held.row()))
                .filter(takeover -> takeover.target() == here.id() && takeover.stage() == stage);
    }

    private void move(Takeover takeover) {
        try {
            var instance = Instances.resident(database, takeover.source(), takeover.instance());
            // Builds the move's database change without writing it, so that an impossible move
            // fails before the offline member is fenced.
            var _ = database.read(reader -> commit(reader, takeover, instance));
            fence(takeover, instance);
            database.change(reader -> commit(reader, takeover, instance));
            LOG.info("Has taken {} from {}", instance.url(), instance.location());
            events.publish(SharedMigration.migrated(instance, here.name()));
        } catch (ApiException e) {
            LOG.warn("Cannot take over instance {}: {}", takeover.instance(), e.text());
            database.change(
                    reader -> takeover.isCurrent(reader) ? takeover.fail(e.text()) : Batch.empty());
        }
    }

    private void fence(Takeover takeover, StoredInstance instance) {
        try {
            takeover.rootMount(instance).fence(database, volumes.of(instance), takeover::isCurrent);
            if (instance.wasUp()) {
                for (var volume : database.read(reader -> Volumes.sharedOf(reader, instance))) {
                    requireCurrent(takeover);
                    custody.revoke(volume, takeover.source(), takeover::isCurrent);
                }
            }
        } catch (ApiException e) {
            throw new ApiException(
                    e.status(),
                    "Cannot fence member \"%s\": %s".formatted(instance.location(), e.text()));
        }
    }

    /// Throws 409 if this member has lost the takeover.
    private void requireCurrent(Takeover takeover) {
        if (!database.readLatest(takeover::isCurrent)) {
            throw cancelled();
        }
    }

    private static ApiException cancelled() {
        return new ApiException(409, "The move was cancelled");
    }

    private Batch commit(Reader reader, Takeover takeover, StoredInstance instance) {
        if (!takeover.isCurrent(reader)) {
            throw cancelled();
        }
        var start = takeover.healing() && InstanceSupervisor.shallStart(instance);
        var keys = new HashMap<>(Map.of(Instance.LAST_POWER, start ? "RUNNING" : "STOPPED"));
        if (takeover.healing() && instance.ownSetting(Instance.EVACUATE_ORIGIN).isEmpty()) {
            keys.put(Instance.EVACUATE_ORIGIN, instance.location());
        }
        if (instance.ownSetting(Instance.EVACUATE_ORIGIN).equals(here.name())) {
            keys.put(Instance.EVACUATE_ORIGIN, "");
        }
        return Batch.builder()
                .add(start ? takeover.moved() : takeover.delete())
                .add(
                        takeover.healing()
                                ? SharedMigration.reassign(
                                        reader, instance, here.id(), MemberPhase.CREATED, keys)
                                : SharedMigration.rescue(reader, instance, here.id(), keys))
                .build();
    }

    /// Starts the instance unless it is up, a user has stopped or moved it, or this member has been
    /// evacuated. A failed start is reported, not retried.
    private void start(Held held, Takeover takeover) {
        database.readLatest(reader ->
                        Instances.find(reader, held.row())
                                .filter(_ -> MembersReader.isAtWork(reader, here.id())))
                .filter(instance ->
                        instance.member() == here.id()
                                && instance.wasUp()
                                && !power.power(instance).isUp())
                .ifPresent(instance -> start(held, takeover, instance));
        database.change(reader -> takeover.isCurrent(reader) ? takeover.delete() : Batch.empty());
    }

    private void start(Held held, Takeover takeover, StoredInstance instance) {
        try {
            // Fences the volume again: the offline member may have remounted it between the first
            // fence and the move.
            if (!volumes.of(instance).isMounted()) {
                volumes.of(instance).fence(() -> requireCurrent(takeover));
                // The fence may have stalled after its confirmation.
                requireCurrent(takeover);
            }
            power.start(held, instance);
        } catch (ApiException e) {
            if (!database.readLatest(takeover::isCurrent)) {
                LOG.info("Has lost the takeover of {}: {}", instance.url(), e.text());
                return;
            }
            LOG.error("Cannot start {}: {}", instance.url(), e.text());
            warnings.raise(
                    WarningSubject.of(WarningType.INSTANCE_NOT_STARTED, here.id(), instance.url()),
                    "Healing moved \"%s\" to \"%s\", where it does not start: %s"
                            .formatted(instance.name(), here.name(), e.text()));
        }
    }

    /// Requests that a member carry out its takeover of an instance.
    @JsonTypeName("TakeoverService.Proceed")
    record Proceed(long instance) implements Message.Command {
        @Override
        public Duration timeout() {
            return Duration.ofMinutes(10);
        }
    }
}
