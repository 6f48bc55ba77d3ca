package dev.pileus.domain.backups;

import dev.pileus.database.Reader;
import dev.pileus.domain.members.MemberHooks;
import java.util.Optional;

/// Reports the backups that a member stores, which block its removal unless that is forced.
public final class BackupMemberHooks implements MemberHooks {
    @Override
    public Optional<String> remains(Reader reader, long member) {
        var names = BackupsRepository.namesOn(reader, member);
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("backups: " + String.join(", ", names));
    }
}
