package dev.pileus.cli.cluster;

import dev.pileus.cli.base.CommandException;
import dev.pileus.cli.cluster.MemberList.Entry;
import dev.pileus.client.HostAddress;
import dev.pileus.database.raft.RaftRole;
import java.util.List;
import java.util.regex.Pattern;

/// A validated edit of the member list; only addresses and roles may change.
///
/// @param moved the members whose address changes, with the new address
/// @param roles whether any role changes
record MemberListEdit(MemberList wanted, List<Entry> moved, boolean roles) {
    private static final Pattern ADDRESS =
            Pattern.compile("(?:\\[[0-9a-fA-F:.]+]|[A-Za-z0-9._-]+):[0-9]{1,5}");

    /// Matches wildcard addresses, which can be bound but not connected to.
    private static final Pattern WILDCARD = Pattern.compile("(?:0\\.0\\.0\\.0|\\[[0:]+]):.*");

    MemberListEdit {
        moved = List.copyOf(moved);
    }

    /// Compares the edited member list with the current one, and validates the changed addresses
    /// and roles.
    ///
    /// @throws CommandException if the change is not allowed
    static MemberListEdit of(MemberList before, MemberList wanted) {
        if (wanted.members().size() != before.members().size()) {
            throw new CommandException("Removing/Adding cluster members is not supported");
        }
        for (var i = 0; i < wanted.members().size(); i++) {
            check(before.members().get(i), wanted.members().get(i));
        }
        var addresses =
                wanted.members().stream()
                        .map(Entry::address)
                        .map(text ->
                                HostAddress.tryParse(text).map(HostAddress::toString).orElse(text))
                        .toList();
        if (addresses.stream().distinct().count() < addresses.size()) {
            throw new CommandException("Two cluster members have the same address");
        }
        checkVoters(wanted);
        return new MemberListEdit(
                wanted,
                wanted.members().stream()
                        .filter(member ->
                                before.find(member.id())
                                        .filter(old -> !old.address().equals(member.address()))
                                        .isPresent())
                        .toList(),
                wanted.members().stream()
                        .anyMatch(member ->
                                before.find(member.id())
                                        .filter(old -> old.role() != member.role())
                                        .isPresent()));
    }

    boolean isEmpty() {
        return moved.isEmpty() && !roles;
    }

    private static void check(Entry old, Entry wanted) {
        if (old.id() != wanted.id()) {
            throw new CommandException("Changing cluster member ID is not supported");
        }
        if (!old.name().equals(wanted.name())) {
            throw new CommandException("Changing cluster member name is not supported");
        }
        if (!wanted.address().equals(old.address())
                && (!ADDRESS.matcher(wanted.address()).matches()
                        || WILDCARD.matcher(wanted.address()).matches())) {
            throw new CommandException(
                    "\"%s\" is no address at which others find a member: host:port"
                            .formatted(wanted.address()));
        }
        if (old.role() == RaftRole.SPARE && wanted.role() != RaftRole.SPARE) {
            throw new CommandException(
                    "A \"spare\" cluster member cannot become a \"%s\""
                            .formatted(MemberList.word(wanted.role())));
        }
    }

    private static void checkVoters(MemberList wanted) {
        var voters = wanted.with(RaftRole.VOTER).size();
        if (voters < 1) {
            throw new CommandException("At least one cluster member must be a \"voter\"");
        }
        if (voters < 2 && wanted.members().size() > 2) {
            throw new CommandException(
                    "At least two cluster members must be \"voter\" when there are more than two");
        }
    }
}
