package dev.pileus.api;

import java.util.List;
import java.util.Map;

/// A member of the cluster (contract 9.1).
///
/// @param roles as the server names them; unknown ones are kept (see [MemberRole])
/// @param url `https://host:port`
/// @param database true while the member holds any raft role
/// @param status the server's status text; branch on [#condition()] instead
public record ClusterMember(
        String serverName,
        String url,
        boolean database,
        String status,
        String message,
        String architecture,
        List<String> roles,
        String failureDomain,
        String description,
        Map<String, String> config,
        List<String> groups) {
    /// Key of [#config()] that controls automatic instance placement on this member: `all`
    /// (default), `group` or `manual`.
    public static final String SCHEDULER = "scheduler.instance";

    public ClusterMember {
        serverName = Absent.text(serverName);
        url = Absent.text(url);
        status = Absent.text(status);
        message = Absent.text(message);
        architecture = Absent.text(architecture);
        roles = Absent.list(roles);
        failureDomain = Absent.text(failureDomain);
        description = Absent.text(description);
        config = Absent.map(config);
        groups = Absent.list(groups);
    }

    /// Returns the parsed [#status()].
    public MemberStatus condition() {
        return MemberStatus.of(status);
    }

    public boolean isLeader() {
        return roles.contains(MemberRole.LEADER);
    }

    /// Whether the member votes in the database's quorum.
    public boolean isVoter() {
        return roles.stream().anyMatch(MemberRole::votes);
    }

    public boolean isStandby() {
        return roles.contains(MemberRole.STANDBY);
    }

    /// Returns the value of `scheduler.instance`: `all` (also when unset), `group` or `manual`.
    public String scheduler() {
        var value = config.getOrDefault(SCHEDULER, "");
        return value.isEmpty() ? "all" : value;
    }

    /// Returns the writable fields of the member, as the body of a `PUT`.
    public MemberUpdate writable() {
        return new MemberUpdate(roles, failureDomain, description, config, groups);
    }
}
