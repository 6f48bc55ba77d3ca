package dev.pileus.domain.volumes;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.ApiException;
import dev.pileus.database.Database;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.instances.InstanceFreezer;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.peers.Message;
import dev.pileus.domain.peers.Message.Done;
import dev.pileus.domain.peers.MessageHandlers;
import dev.pileus.domain.peers.Peers;
import dev.pileus.domain.storage.LocalPools;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.transfer.Freezer;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Freezes the instances that can write to a custom volume. Thread-safe.
///
/// In a pool with [PoolFeature#MULTI_MOUNT] they may run on several members. The request for a
/// snapshot then passes from one member to the next, and each keeps its own instances frozen until
/// the next has answered. So no member depends on another to resume them.
public final class VolumeFreezer {
    private static final int NOT_FOUND = 404;

    private final Database database;
    private final ThisMember here;
    private final LocalPools pools;
    private final InstanceFreezer instances;
    private final Peers peers;

    public VolumeFreezer(
            Database database,
            ThisMember here,
            LocalPools pools,
            InstanceFreezer instances,
            Peers peers) {
        this.database = database;
        this.here = here;
        this.pools = pools;
        this.instances = instances;
        this.peers = peers;
    }

    /// Returns the freezer for a volume that this member holds, and whose lock the caller has.
    public Freezer of(StoredVolume volume) {
        var local = localWriters(volume);
        if (!files(volume).has(PoolFeature.MULTI_MOUNT)) {
            return local;
        }
        return new Freezer() {
            @Override
            public void whileFrozen(Reading reading) throws InterruptedException {
                local.whileFrozen(reading);
            }

            @Override
            public void snapshot(PoolVolume files, String name) throws InterruptedException {
                passOn(volume, name, writingMembers(volume));
            }
        };
    }

    /// Registers the handler of other members' requests for a snapshot.
    public void answer(MessageHandlers handlers) {
        handlers.on(
                Snapshot.class,
                (request, _) -> {
                    var volume =
                            database.readLatest(
                                    reader -> VolumesService.latest(reader, request.volume()));
                    passOn(volume, request.name(), request.members());
                    return new Done();
                });
    }

    /// Freezes the writers on each of the members, and then lets the holder take the snapshot.
    private void passOn(StoredVolume volume, String name, List<Long> members)
            throws InterruptedException {
        var request = new Snapshot(volume.id(), name, members);
        if (members.isEmpty()) {
            if (volume.member() == here.id()) {
                files(volume).snapshot(name);
            } else {
                ask(volume.member(), request);
            }
            return;
        }
        var rest = members.subList(1, members.size());
        if (members.getFirst() == here.id()) {
            localWriters(volume).whileFrozen(() -> passOn(volume, name, rest));
            return;
        }
        try {
            ask(members.getFirst(), request);
        } catch (ApiException e) {
            if (e.status() != NOT_FOUND) {
                throw e;
            }
            // Skips a member of an older release, which does not know the request.
            passOn(volume, name, rest);
        }
    }

    private void ask(long member, Snapshot request) {
        peers.ask(database.read(reader -> MembersReader.known(reader, member)), request);
    }

    /// Returns the IDs of the online members that run a writer, in ascending order, so that the
    /// requests for two volumes cannot deadlock.
    private List<Long> writingMembers(StoredVolume volume) {
        var online = new HashSet<>(Set.of(here.id()));
        peers.online().forEach(member -> online.add(member.id()));
        return database.readLatest(reader -> VolumeUses.writers(reader, volume)).stream()
                .filter(StoredInstance::wasUp)
                .map(StoredInstance::member)
                .filter(online::contains)
                .distinct()
                .sorted()
                .toList();
    }

    private Freezer localWriters(StoredVolume volume) {
        return instances.of(() ->
                database.read(reader -> VolumeUses.writers(reader, volume)).stream()
                        .filter(writer -> writer.member() == here.id())
                        .toList());
    }

    private PoolVolume files(StoredVolume volume) {
        return pools.volume(volume.pool(), VolumeName.custom(volume.project(), volume.name()));
    }

    /// Requests a snapshot of a volume.
    ///
    /// @param members the members that have yet to freeze their writers, beginning with the
    ///   receiver; empty for the volume's holder, which then takes the snapshot
    @JsonTypeName("VolumeFreezer.Snapshot")
    record Snapshot(long volume, String name, List<Long> members) implements Message.Command {
        Snapshot {
            members = List.copyOf(members);
        }

        @Override
        public Duration timeout() {
            return Duration.ofMinutes(2);
        }
    }
}
