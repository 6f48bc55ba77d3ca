package dev.pileus.domain.instances;

import dev.pileus.api.Instance;
import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.members.MemberHooks;
import java.util.Optional;
import java.util.stream.Collectors;

/// Prevents the removal of a member that has instances, unless it is forced, and maintains the
/// origin of evacuated instances.
public final class InstanceMemberHooks implements MemberHooks {
    @Override
    public Optional<String> remains(Reader reader, long member) {
        var names =
                reader
                        .select(
                                "SELECT name FROM instances WHERE node_id = ? ORDER BY name",
                                member)
                        .stream()
                        .map(row -> row.text("name"))
                        .collect(Collectors.joining(", "));
        return names.isEmpty() ? Optional.empty() : Optional.of("instances: " + names);
    }

    /// Clears the origin of instances evacuated from the removed member, so they stay where they
    /// are.
    @Override
    public Batch depart(Reader reader, Member member) {
        return Batch.run(
                "DELETE FROM instances_config WHERE key = ? AND value = ?",
                Instance.EVACUATE_ORIGIN,
                member.name());
    }

    /// Updates the origin of evacuated instances, which is stored as a member name.
    @Override
    public Batch renamed(Reader reader, Member member, String newName) {
        return Batch.run(
                "UPDATE instances_config SET value = ? WHERE key = ? AND value = ?",
                newName,
                Instance.EVACUATE_ORIGIN,
                member.name());
    }
}
