package dev.pileus.domain.volumes;

import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.members.MemberHooks;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.storage.SharedPools;
import java.util.Optional;
import java.util.stream.Collectors;

/// Reports a member's custom volumes, which block its removal unless that is forced. Those of
/// shared pools pass to another member instead.
public final class VolumeMemberHooks implements MemberHooks {
    @Override
    public Optional<String> remains(Reader reader, long member) {
        var names =
                Volumes.all(reader).stream()
                        .filter(volume -> volume.member() == member && !volume.shared())
                        .map(StoredVolume::name)
                        .sorted()
                        .collect(Collectors.joining(", "));
        return names.isEmpty() ? Optional.empty() : Optional.of("custom volumes: " + names);
    }

    @Override
    public Batch depart(Reader reader, Member member) {
        var batch = Batch.builder();
        for (var volume : Volumes.all(reader)) {
            if (volume.shared() && volume.member() == member.id()) {
                var heir =
                        MembersReader.accepted(reader).stream()
                                .filter(other -> other.id() != member.id())
                                .findFirst()
                                .orElseThrow();
                batch.add(VolumeCustody.reassign(reader, volume, heir.id()));
            }
        }
        return batch.add(noSharedVolumes(member)).build();
    }

    /// Returns a guard that fails the member's removal if it has meanwhile taken over a shared
    /// volume, whose row would be deleted with the member's.
    private static Batch noSharedVolumes(Member member) {
        return Batch.one(
                """
                UPDATE nodes SET name = name WHERE id = ? AND NOT EXISTS (
                    SELECT 1 FROM storage_volumes v JOIN storage_pools p ON p.id = v.storage_pool_id
                    WHERE v.node_id = nodes.id AND %s)\
                """
                        .formatted(SharedPools.CONDITION),
                member.id());
    }
}
