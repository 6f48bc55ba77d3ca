package dev.pileus.domain.members;

import dev.pileus.domain.members.roles.DatabaseRole;
import java.util.Map;
import java.util.OptionalLong;

/// The database leader and roles as known to this member; not stored in the members' table.
///
/// @param leader the leader's id; empty if there is none or this member does not know it
/// @param roles the roles by member id; members not listed are spares
public record DatabaseRoles(OptionalLong leader, Map<Long, DatabaseRole> roles) {
    public DatabaseRoles {
        roles = Map.copyOf(roles);
    }

    /// Returns the member's role; `SPARE` if it is not listed.
    public DatabaseRole of(long member) {
        return roles.getOrDefault(member, DatabaseRole.SPARE);
    }

    public boolean isLeader(long member) {
        return leader.isPresent() && leader.getAsLong() == member;
    }
}
