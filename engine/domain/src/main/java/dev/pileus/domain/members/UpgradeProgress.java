package dev.pileus.domain.members;

import dev.pileus.api.UpgradeWait;
import dev.pileus.database.Reader;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Compares the database's schema with the schemas that the members' programs have announced. Every
/// member counts, also one that is offline, evacuated or still joining.
///
/// @param schema the version that the database has
public record UpgradeProgress(int schema, List<Member> members) {
    private static final int MOST_NAMES = 5;

    public UpgradeProgress {
        members = List.copyOf(members);
    }

    public static UpgradeProgress read(Reader reader) {
        return new UpgradeProgress(schema(reader), MembersRepository.all(reader));
    }

    /// Returns the schema version of the cluster database.
    public static int schema(Reader reader) {
        return Math.toIntExact(reader.select("PRAGMA user_version").only().number("user_version"));
    }

    /// Returns the newest schema version that each member's program supports, by member id.
    public Map<Long, Integer> announced() {
        return members.stream().collect(Collectors.toMap(Member::id, UpgradeProgress::schemaOf));
    }

    /// Returns whether all members but the given one have announced a newer schema than the
    /// database has.
    public boolean othersAreAhead(long own) {
        return members.stream().filter(member -> member.id() != own).allMatch(this::isWaiting);
    }

    /// Returns the status message of a member whose program needs the given schema.
    public String waitingMessage(int needed) {
        var names =
                members.stream()
                        .filter(member -> schemaOf(member) < needed)
                        .map(Member::name)
                        .toList();
        if (names.isEmpty()) {
            return UpgradeWait.FOR_MIGRATION;
        }
        var shown = names.stream().limit(MOST_NAMES).collect(Collectors.joining(", "));
        var more = names.size() - MOST_NAMES;
        return UpgradeWait.forMembers(more > 0 ? "%s (+%d)".formatted(shown, more) : shown);
    }

    /// Returns whether the member's program needs a newer schema than the database has.
    boolean isWaiting(Member member) {
        return schemaOf(member) > schema;
    }

    /// Returns whether another member's program supports a newer schema version than this member's.
    boolean isBehind(Member member) {
        return members.stream().anyMatch(other -> schemaOf(other) > schemaOf(member));
    }

    /// Returns whether the database has been migrated to a newer schema than the member's program
    /// supports.
    boolean isLeftBehind(Member member) {
        return schemaOf(member) < schema && isBehind(member);
    }

    private static int schemaOf(Member member) {
        return member.version().schema();
    }
}
