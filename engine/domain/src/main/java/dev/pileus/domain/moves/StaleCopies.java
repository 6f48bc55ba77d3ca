package dev.pileus.domain.moves;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.ApiException;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.instances.Containers;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.moves.CopiesRepository.InstanceCopy;
import dev.pileus.domain.peers.Message;
import dev.pileus.domain.peers.Peers;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.SharedPools;
import dev.pileus.domain.storage.UnknownData;
import dev.pileus.domain.storage.VolumeMoves;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Deletes the instance files that migrations leave behind: on the source after success, and on the
/// target after failure. Safe for use by many threads.
public final class StaleCopies {
    private static final Logger LOG = LoggerFactory.getLogger(StaleCopies.class);

    private final Database database;
    private final ThisMember here;
    private final KeyedLocks work;
    private final InstanceVolumes volumes;

    private final Containers containers;
    private final Peers peers;

    /// The attempt ids of the migrations in progress from this member.
    private final Set<String> underWay = ConcurrentHashMap.newKeySet();

    public StaleCopies(
            Database database,
            ThisMember here,
            KeyedLocks work,
            InstanceVolumes volumes,
            Containers containers,
            Peers peers) {
        this.database = database;
        this.here = here;
        this.work = work;
        this.volumes = volumes;

        this.containers = containers;
        this.peers = peers;
    }

    /// Marks the copies that were being received before the daemon restarted as stale. Must be
    /// called only at startup, and retried until it succeeds.
    public void begin() {
        var own = database.readLatest(reader -> CopiesRepository.on(reader, here.id()));
        own.stream().filter(InstanceCopy::arriving).forEach(this::markStale);
    }

    /// Deletes stale copies where currently possible. Called periodically, to retry after
    /// unreachable members and busy volumes.
    public void deleteStale() throws InterruptedException {
        database.read(reader -> CopiesRepository.sentBy(reader, here.id())).stream()
                .filter(copy -> !underWay.contains(copy.attempt()))
                .forEach(this::giveUp);
        for (var copy : database.read(reader -> CopiesRepository.on(reader, here.id()))) {
            if (!copy.arriving()) {
                attempt(copy);
            }
        }
        clearOrphans();
    }

    /// Clears temporary volumes that belong to no instance or copy on this member.
    private void clearOrphans() throws InterruptedException {
        var temporary = volumes.inventory(database.read(this::localPools)).temporary();
        for (var owned : temporary.entrySet()) {
            // Decides under the instance's lock, which a migration needs to write the volume.
            work.unlessBusy(
                    owned.getKey(),
                    held -> {
                        if (!database.readLatest(
                                reader ->
                                        CopiesRepository.hasFilesOn(
                                                reader, held.row(), here.id()))) {
                            owned.getValue().forEach(UnknownData::clearOrphan);
                        }
                    });
        }
    }

    /// Returns this member's storage pools except the shared ones, whose temporary volumes may
    /// belong to another member.
    private List<String> localPools(Reader reader) {
        var shared = SharedPools.names(reader);
        return Instances.pools(reader, here.id()).stream()
                .filter(pool -> !shared.contains(pool))
                .toList();
    }

    /// Registers an outgoing migration as in progress, so that the periodic cleanup does not mark
    /// its copy as stale.
    void begins(InstanceCopy copy) {
        underWay.add(copy.attempt());
    }

    void ends(InstanceCopy copy) {
        underWay.remove(copy.attempt());
    }

    /// Marks the instance files that a failed migration sent to its target member as stale, and
    /// asks that member to delete them.
    void giveUp(InstanceCopy copy) {
        markStale(copy);
        database.read(MembersReader::all).stream()
                .filter(member -> member.id() == copy.member())
                .forEach(this::haveCleared);
    }

    /// Asks a member to delete its stale copies. A failure is only logged, since each member also
    /// runs that cleanup periodically.
    private void haveCleared(Member member) {
        try {
            peers.ask(member, new Clear());
        } catch (ApiException e) {
            LOG.info("{} will clear up later: {}", member.name(), e.text());
        }
    }

    /// Requests that a member delete its stale copies.
    @JsonTypeName("StaleCopies.Clear")
    public record Clear() implements Message.Command {}

    /// Marks a copy as stale, so that its migration can never be committed.
    private void markStale(InstanceCopy copy) {
        database.change(reader -> CopiesRepository.markStale(copy));
    }

    /// Tries to delete this member's stale copy of an instance, if it has one.
    void attempt(long instance) throws InterruptedException {
        for (var copy : database.read(reader -> CopiesRepository.on(reader, here.id()))) {
            if (copy.instance() == instance && !copy.arriving()) {
                attempt(copy);
            }
        }
    }

    /// Tries to delete a copy. If that fails or the instance is busy, the next cleanup retries.
    private void attempt(InstanceCopy copy) throws InterruptedException {
        try {
            work.unlessBusy(copy.instance(), _ -> clear(copy));
        } catch (RuntimeException e) {
            LOG.warn("Takes the copy of {} away later: {}", copy.handle(), e.getMessage());
        }
    }

    private void clear(InstanceCopy copy) {
        var state = database.readLatest(reader -> state(reader, copy));
        if (state == State.WANTED) {
            return;
        }
        if (state != State.LIVES_HERE) {
            place(copy).ifPresent(volume -> VolumeMoves.aside(copy.instance(), volume).delete());
        }
        if (state == State.NOBODYS) {
            containers.forget(copy.handle());
        }
        database.change(reader -> CopiesRepository.forget(copy));
    }

    private State state(Reader reader, InstanceCopy copy) {
        var known = CopiesRepository.find(reader, copy.attempt(), here.id());
        if (known.isEmpty() || known.get().arriving()) {
            return State.WANTED;
        }
        var own = Instances.on(reader, here.id());
        if (own.stream().anyMatch(instance -> instance.id() == copy.instance())) {
            return State.LIVES_HERE;
        }
        return names(own).contains(copy.handle()) ? State.NAME_TAKEN : State.NOBODYS;
    }

    private static List<String> names(List<StoredInstance> instances) {
        return instances.stream().map(StoredInstance::handle).toList();
    }

    /// Returns the copy's volume; empty if its storage pool has been deleted, or is a shared pool,
    /// where the only volume is the instance's own.
    private Optional<PoolVolume> place(InstanceCopy copy) {
        try {
            return Optional.of(volumes.of(copy.pool(), copy.handle()))
                    .filter(volume -> !volume.has(PoolFeature.SHARED));
        } catch (ApiException e) {
            if (e.status() == 404) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private enum State {
        /// The migrated instance files are still being received, or have no row in
        /// `instances_copies`, so nothing is deleted.
        WANTED,
        /// The instance has migrated back to this member.
        LIVES_HERE,
        /// Another instance on this member has the migrated instance's handle, the name under which
        /// its files are stored.
        NAME_TAKEN,
        NOBODYS
    }
}
