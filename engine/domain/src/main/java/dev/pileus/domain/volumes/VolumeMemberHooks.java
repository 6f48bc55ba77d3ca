package dev.pileus.domain.volumes;

import dev.pileus.database.Reader;
import dev.pileus.domain.members.MemberHooks;
import java.util.Optional;
import java.util.stream.Collectors;

/// Reports a member's custom volumes, which block its removal unless that is forced.
public final class VolumeMemberHooks implements MemberHooks {
    @Override
    public Optional<String> remains(Reader reader, long member) {
        var names =
                Volumes.all(reader).stream()
                        .filter(volume -> volume.member() == member)
                        .map(StoredVolume::name)
                        .sorted()
                        .collect(Collectors.joining(", "));
        return names.isEmpty() ? Optional.empty() : Optional.of("custom volumes: " + names);
    }
}
