package dev.pileus.domain.evacuation;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.ApiException;
import dev.pileus.api.Instance;
import dev.pileus.database.Database;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.lifecycle.InstanceSupervisor;
import dev.pileus.domain.instances.power.InstanceRunner;
import dev.pileus.domain.members.MemberPhase;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.moves.InstanceMigration;
import dev.pileus.domain.moves.TransferProgress;
import dev.pileus.domain.peers.Message;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/// Handles the target's side of an evacuation: starts the instances that were migrated to this
/// member, and migrates them back on restore.
public final class ReceivingMember {
    private final Database database;
    private final ThisMember here;
    private final KeyedLocks work;
    private final InstanceRunner power;
    private final InstanceMigration migration;
    private final InstantSource time;

    public ReceivingMember(
            Database database,
            ThisMember here,
            KeyedLocks work,
            InstanceRunner power,
            InstanceMigration migration,
            InstantSource time) {
        this.database = database;
        this.here = here;
        this.work = work;
        this.power = power;
        this.migration = migration;
        this.time = time;
    }

    /// Starts a local instance unless it is already up.
    ///
    /// @throws ApiException 404 if the instance is not on this member
    public void start(long instance) throws InterruptedException {
        work.alone(
                instance,
                held -> {
                    var now = here(instance);
                    if (!power.power(now).isUp()) {
                        power.start(held, now);
                    }
                });
    }

    /// Migrates an instance back to the member that it was evacuated from, and stops it on the way.
    ///
    /// @return whether the instance must be started there
    /// @throws ApiException 404 if the instance is not on this member
    public boolean sendHome(long instance) throws InterruptedException {
        var shallBeUp = new AtomicBoolean();
        work.alone(
                instance,
                held -> {
                    var now = here(instance);
                    var origin = now.ownSetting(Instance.EVACUATE_ORIGIN);
                    var home = database.read(reader -> MembersReader.known(reader, origin));
                    shallBeUp.set(power.shallBeUp(now));
                    try {
                        migration.carry(
                                held,
                                now,
                                home,
                                MemberPhase.RESTORING,
                                Map.of(Instance.EVACUATE_ORIGIN, ""),
                                TransferProgress.silent(time),
                                () -> stop(held, now));
                    } catch (RuntimeException | InterruptedException e) {
                        resume(held, shallBeUp.get());
                        throw e;
                    }
                });
        if (!shallBeUp.get()) {
            migration.clearSource(instance);
        }
        return shallBeUp.get();
    }

    /// Requests that a member migrate an evacuated instance back to its original member.
    @JsonTypeName("ReceivingMember.Return")
    public record Return(long instance) implements Message<Returned> {
        @Override
        public Class<Returned> answer() {
            return Returned.class;
        }

        @Override
        public Duration timeout() {
            return Duration.ofDays(1);
        }
    }

    /// Confirms that the instance is back on its original member.
    ///
    /// @param shallBeUp whether it must be started there
    public record Returned(boolean shallBeUp) {}

    /// Shuts an instance down and records that it should be restarted; does nothing if it is
    /// stopped.
    void stop(Held held, StoredInstance instance) throws InterruptedException {
        if (power.power(instance).isUp()) {
            power.end(held, instance, InstanceSupervisor.timeout(instance));
            power.stoppedForAWhile(held, instance);
        }
    }

    /// Kills an instance and records that it should be restarted.
    void kill(Held held, StoredInstance instance) {
        power.kill(held, instance);
        power.stoppedForAWhile(held, instance);
    }

    /// Restarts an instance if it was stopped for a failed migration; 404 if it has left this
    /// member.
    void resume(Held held, boolean shallBeUp) {
        if (shallBeUp && !power.power(here(held.row())).isUp()) {
            power.start(held, here(held.row()));
        }
    }

    /// Returns the latest database record of an instance on this member.
    ///
    /// @throws ApiException 404 if the instance is not on this member or is still being created
    StoredInstance here(long instance) {
        return Instances.resident(database, here.id(), instance);
    }
}
