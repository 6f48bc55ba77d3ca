package dev.pileus.domain.members;

import dev.pileus.api.MemberConfigKey;
import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Lets other features (pools, networks, instances, images, certificates) take part when a member
/// joins, leaves or is renamed. Methods that take a reader run within the transaction that reads or
/// changes the member.
public interface MemberHooks {
    /// Returns the member-specific configuration keys, with empty values (contract 8.1).
    default List<MemberConfigKey> keys(Reader reader) {
        return List.of();
    }

    /// Throws if a joining server's configuration is unusable. Runs before anything is changed.
    default void check(Reader reader, List<MemberConfigKey> values) {}

    /// Runs on the joining server before anything is changed, while it has its own database. May
    /// throw to refuse the join.
    ///
    /// @return the hooks whose [#prepare] this join calls, which may remember what the server had
    default MemberHooks beforeJoin() {
        return this;
    }

    /// Creates the feature's local resources on the joining server, which can already query the
    /// cluster's database but is not yet a member.
    ///
    /// @param undo registers an action to run if the join fails later
    /// @return the values to store for the member
    default List<MemberConfigKey> prepare(List<MemberConfigKey> values, Consumer<Runnable> undo) {
        return List.of();
    }

    /// Removes the feature's local resources from this host before it leaves the cluster.
    default void leave() {}

    /// Returns the batch that adds the feature's rows for a joining member.
    ///
    /// @param values its member-specific configuration; unknown keys are ignored, missing ones
    ///   count as empty
    default Batch arrive(Reader reader, long member, List<MemberConfigKey> values) {
        return Batch.empty();
    }

    /// Copies data that only this member holds, such as images, to other members where possible,
    /// before the member is removed without force. Runs outside any transaction.
    default void rescue(Member member) {}

    /// Returns a description of the member's remaining resources that prevent its removal without
    /// force, such as `instances: i1, i2`.
    default Optional<String> remains(Reader reader, long member) {
        return Optional.empty();
    }

    /// Returns the cleanup for a removed member, other than rows that foreign keys delete by
    /// cascade.
    default Batch depart(Reader reader, Member member) {
        return Batch.empty();
    }

    /// Returns the batch that updates the database rows which refer to a renamed member by name,
    /// such as its trust store entry.
    default Batch renamed(Reader reader, Member member, String newName) {
        return Batch.empty();
    }
}
