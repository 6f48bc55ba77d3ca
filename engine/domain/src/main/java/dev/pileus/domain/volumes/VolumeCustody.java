package dev.pileus.domain.volumes;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.ApiException;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.instances.Containers;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.peers.Message;
import dev.pileus.domain.peers.Message.Done;
import dev.pileus.domain.peers.MessageHandlers;
import dev.pileus.domain.peers.Peers;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.SharedPools;
import dev.pileus.domain.storage.StaleMount;
import dev.pileus.domain.storage.VolumeName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides which member holds each custom volume of a shared pool. Only the holder changes the
/// volume and its snapshots, and only the holder mounts it, unless the pool has
/// [PoolFeature#MULTI_MOUNT].
///
/// A member that needs a volume asks the holder to hand it over. It takes the volume from a holder
/// that is down, and fences that one before the first use. Thread-safe.
public final class VolumeCustody {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeCustody.class);

    private final Database database;
    private final ThisMember here;
    private final CustomVolumes places;
    private final KeyedLocks work;
    private final Peers peers;
    private final Activity activity;

    /// Creates the service.
    ///
    /// @param work the locks of the custom volumes
    public VolumeCustody(
            Database database,
            ThisMember here,
            CustomVolumes places,
            KeyedLocks work,
            Peers peers,
            Activity activity) {
        this.database = database;
        this.here = here;
        this.places = places;
        this.work = work;
        this.peers = peers;
        this.activity = activity;
    }

    /// Mounts a custom volume of any pool for an instance whose lock the caller holds.
    ///
    /// @throws ApiException 409 if an instance on another member uses it and only one member can,
    ///   or if another member has yet to finish restoring it
    public Path mount(PoolVolume files) {
        if (!files.has(PoolFeature.SHARED)) {
            // Takes the lock only for a restore, since an export may hold it for hours.
            owner(database.read(Volumes::all), files)
                    .filter(volume -> places.restored(volume).exists())
                    .ifPresent(volume -> alone(volume.id(), this::finishRestore));
            return files.mount();
        }
        var volume = owner(database.readLatest(Volumes::all), files).orElseThrow(Volumes::unknown);
        var exclusive = !files.has(PoolFeature.MULTI_MOUNT);
        if (exclusive && volume.member() != here.id() && !takeIfDown(volume)) {
            peers.ask(holder(volume), new HandOver(volume.id(), here.id()));
        }
        alone(
                volume.id(),
                now -> {
                    if (exclusive) {
                        fenceOthers(Volumes.heldBy(here.id(), now));
                    }
                    database.read(reader -> {
                        StaleMount.requireNone(reader, here.id(), VolumeName.Kind.CUSTOM, now.id());
                        return now;
                    });
                    finishRestore(now);
                    files.mount();
                });
        return files.path();
    }

    private Optional<StoredVolume> owner(List<StoredVolume> volumes, PoolVolume files) {
        return volumes.stream()
                .filter(one -> one.isOn(here.id()))
                .filter(one ->
                        one.pool().equals(files.pool()) && one.handle().equals(files.name().name()))
                .findFirst();
    }

    /// Completes an interrupted restore before a volume is used. Otherwise the recovery would later
    /// replace what the instance has written.
    private void finishRestore(StoredVolume volume) {
        if (volume.member() == here.id()) {
            var _ = places.whole(volume);
        } else if (places.restored(volume).exists()) {
            throw new ApiException(
                    409,
                    "Member \"%s\" has yet to finish restoring storage volume \"%s\""
                            .formatted(holder(volume).name(), volume.name()));
        }
    }

    /// Returns the volume after making sure that its holder can work on it: on a shared pool, this
    /// member takes it over if the holder is down, and fences former holders.
    ///
    /// @throws ApiException 409 if an instance that may still run on that holder has it mounted
    public StoredVolume reachable(StoredVolume volume) {
        if (!volume.shared() || (volume.member() != here.id() && !takeIfDown(volume))) {
            return volume;
        }
        if (!database.read(reader -> unfenced(reader, volume)).isEmpty()) {
            alone(volume.id(), this::fenceOthers);
        }
        return database.read(reader -> VolumesService.latest(reader, volume.id()));
    }

    private boolean takeIfDown(StoredVolume volume) {
        if (!peers.isDown(holder(volume))) {
            return false;
        }
        database.change(reader -> {
            var now = VolumesService.latest(reader, volume);
            if (SharedPools.isExclusive(reader, now.pool())) {
                for (var instance : Volumes.usersOn(reader, now.member(), now)) {
                    if (instance.wasUp()) {
                        throw new ApiException(
                                409,
                                "Instance \"%s\" may still use storage volume \"%s\" on member \"%s\", which is offline"
                                        .formatted(instance.name(), now.name(), now.location()));
                    }
                }
            }
            return reassign(reader, now, here.id());
        });
        return true;
    }

    /// Returns the batch that gives a volume to another member without its holder's consent.
    static Batch reassign(Reader reader, StoredVolume volume, long member) {
        return Batch.builder()
                .add(VolumesRepository.handOver(volume, member))
                .add(
                        SharedPools.isExclusive(reader, volume.pool())
                                ? staleMount(volume, volume.member()).store(false)
                                : Batch.empty())
                .build();
    }

    /// Revokes an offline member's access to a volume on a shared pool by fencing, even if its
    /// instances use the volume.
    ///
    /// @param responsible tests whether this is still the task of this member
    /// @throws ApiException unless it is confirmed that the member can no longer write
    public void revoke(StoredVolume volume, long member, Predicate<Reader> responsible) {
        var files = places.of(volume);
        if (files.has(PoolFeature.MULTI_MOUNT)) {
            var mount = staleMount(volume, member);
            database.change(_ -> mount.store(false));
            mount.fence(database, files, responsible);
            return;
        }
        database.change(reader -> {
            var now = VolumesService.latest(reader, volume.id());
            return now.member() == member && responsible.test(reader)
                    ? reassign(reader, now, here.id())
                    : Batch.empty();
        });
        alone(volume.id(), this::fenceOthers);
        if (!database.readLatest(reader -> unfenced(reader, volume)).isEmpty()) {
            throw new ApiException(
                    409,
                    "Another member has yet to fence storage volume \"%s\""
                            .formatted(volume.name()));
        }
    }

    /// Fences the former holders of a volume, if this member holds it. The caller holds the
    /// volume's lock, so it cannot meanwhile be handed to a member that is being fenced.
    private void fenceOthers(StoredVolume volume) {
        if (volume.member() == here.id()) {
            Predicate<Reader> holds =
                    reader -> VolumesService.latest(reader, volume.id()).member() == here.id();
            database.readLatest(reader -> unfenced(reader, volume))
                    .forEach(mount -> mount.fence(database, places.of(volume), holds));
        }
    }

    private List<StaleMount> unfenced(Reader reader, StoredVolume volume) {
        return SharedPools.isExclusive(reader, volume.pool())
                ? StaleMount.all(reader).stream()
                        .filter(mount ->
                                mount.isOf(VolumeName.Kind.CUSTOM, volume.id())
                                        && !mount.fenced()
                                        && mount.member() != here.id())
                        .toList()
                : List.of();
    }

    private static StaleMount staleMount(StoredVolume volume, long member) {
        return StaleMount.of(
                member,
                volume.id(),
                volume.pool(),
                VolumeName.custom(volume.project(), volume.name()));
    }

    /// Registers the handler of other members' requests for a volume.
    public void answer(MessageHandlers handlers) {
        handlers.on(
                HandOver.class,
                (wanted, _) -> {
                    alone(wanted.volume(), volume -> handOver(volume, wanted.member()));
                    return new Done();
                });
    }

    private void handOver(StoredVolume volume, long member) {
        if (volume.member() == member) {
            return;
        }
        Volumes.heldBy(here.id(), volume);
        var user = user(volume);
        if (user.isPresent() || !volume.whole()) {
            throw new ApiException(
                    409,
                    "Storage volume \"%s\" is in use on member \"%s\"%s, and only one member at a time can mount it"
                            .formatted(
                                    volume.name(),
                                    here.name(),
                                    user.map(one -> " by instance \"" + one.name() + "\"")
                                            .orElse("")));
        }
        places.of(volume).withTemporaries(volume.id()).forEach(PoolVolume::unmount);
        database.change(reader ->
                VolumesRepository.handOver(VolumesService.latest(reader, volume), member));
    }

    /// Unmounts the volumes of shared pools that no instance of this member uses. Called
    /// periodically.
    public void releaseUnused() throws InterruptedException {
        if (database.read(SharedPools::names).isEmpty()) {
            return;
        }
        for (var volume : database.read(Volumes::all)) {
            try {
                if (volume.shared() && places.of(volume).isMounted()) {
                    work.unlessBusy(
                            volume.id(),
                            _ -> {
                                if (user(volume).isEmpty()) {
                                    places.of(volume).unmount();
                                }
                            });
                }
            } catch (ApiException e) {
                LOG.debug("Unmounts {} later: {}", volume.url(true), e.text());
            }
        }
    }

    private Optional<StoredInstance> user(StoredVolume volume) {
        return database.read(reader -> Volumes.usersOn(reader, here.id(), volume)).stream()
                .filter(activity::isActive)
                .findFirst();
    }

    private Member holder(StoredVolume volume) {
        return database.read(reader -> MembersReader.known(reader, volume.member()));
    }

    private void alone(long volume, Consumer<StoredVolume> job) {
        work.aloneOrFail(
                volume,
                _ ->
                        job.accept(
                                database.readLatest(
                                        reader -> VolumesService.latest(reader, volume))));
    }

    /// Tells which instances of this member may need their volumes.
    @FunctionalInterface
    public interface Activity {
        /// Returns whether the instance's container is up, or an operation such as a start holds
        /// the instance's lock.
        boolean isActive(StoredInstance instance);

        /// Returns an `Activity` that counts an instance as active while it is locked or its
        /// container is up.
        static Activity of(Containers containers, KeyedLocks locks) {
            // Checks the instance's lock before its container's state, so that a start that
            // finishes between these two checks is not missed.
            return instance ->
                    locks.isBusy(instance.id()) || containers.power(instance.handle()).isUp();
        }
    }

    /// Requests that a volume's holder unmount it and hand it to a member.
    @JsonTypeName("VolumeCustody.HandOver")
    record HandOver(long volume, long member) implements Message.Command {
        @Override
        public Duration timeout() {
            return Duration.ofMinutes(5);
        }
    }
}
