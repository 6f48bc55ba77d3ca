package dev.pileus.domain.members;

import dev.pileus.api.ApiException;
import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Static queries on the members' table, usable before any service exists.
public final class MembersReader {
    private MembersReader() {}

    /// Returns all members in join order, including those still joining.
    public static List<Member> all(Reader reader) {
        return MembersRepository.all(reader);
    }

    /// Returns a member's address without loading the members; empty if there is no such member.
    public static Optional<String> address(Reader reader, long id) {
        return reader.select("SELECT address FROM nodes WHERE id = ?", id)
                .first()
                .map(row -> row.text("address"));
    }

    /// Returns the members in join order, excluding those still joining.
    public static List<Member> accepted(Reader reader) {
        return MembersRepository.accepted(reader);
    }

    /// Returns the member with this name, excluding those still joining.
    ///
    /// @throws ApiException 404 if there is none
    public static Member known(Reader reader, String name) {
        return known(accepted(reader), name);
    }

    /// Returns the member with this id, even if it is still joining.
    ///
    /// @throws ApiException 404 if there is none
    public static Member known(Reader reader, long id) {
        return known(all(reader), member -> member.id() == id);
    }

    static Member known(List<Member> members, String name) {
        return known(members, member -> member.name().equals(name));
    }

    private static Member known(List<Member> members, Predicate<Member> which) {
        return members.stream()
                .filter(which)
                .findFirst()
                .orElseThrow(() -> new ApiException(404, "Cluster member not found"));
    }

    /// Returns whether the member accepts instances: it has joined and is not in maintenance.
    public static boolean isAtWork(Reader reader, long id) {
        return all(reader).stream()
                .anyMatch(member -> member.id() == id && member.phase() == MemberPhase.CREATED);
    }

    /// Returns a guard that makes its batch fail unless the member is still in the CREATED phase.
    public static Batch stillAtWork(long id) {
        return Batch.one(
                "UPDATE nodes SET name = name WHERE id = ? AND state = ?",
                id,
                MemberPhase.CREATED.number());
    }

    /// Returns a guard that makes its batch fail if the member is being removed, for writes that
    /// place data on the member which the removal would lose.
    ///
    /// @throws ApiException 400 if the member is already being removed
    public static Batch staying(Reader reader, long id) {
        if (MembersRepository.closedForRemoval(reader).containsKey(id)) {
            throw new ApiException(400, "Cluster member is being removed");
        }
        return MembersRepository.knowsRemovals(reader)
                ? MembersRepository.notBeingRemoved(id)
                : Batch.empty();
    }

    /// Returns whether a member with this name exists and has completed its join.
    public static boolean isMember(Reader reader, String name) {
        return MembersRepository.find(reader, name).isPresent();
    }
}
