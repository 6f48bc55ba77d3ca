package dev.pileus.desktop.map;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// A member's role as a badge on its card in the cluster map.
///
/// @param role the usual name of the role (`leader`, `voter`, `stand-by`, `event-hub`, …); an
///   unknown role keeps the server's name
record RoleBadge(Kind kind, String role) {
    enum Kind {
        LEADER,
        VOTER,
        STANDBY,
        EVENT_HUB,
        OTHER
    }

    private static final Set<String> DATABASE_ROLES =
            Set.of(MemberRole.LEADER, MemberRole.VOTER, MemberRole.VOTER_LXD, MemberRole.STANDBY);

    /// Returns the roles that the badge represents. The leader's badge represents `voter` as well.
    List<String> roles() {
        return kind == Kind.LEADER ? List.of(role, "voter") : List.of(role);
    }

    /// Returns the badge as a chip.
    ///
    /// @param doubtfulLeader whether a leader's badge loses its colour
    ChipRow.Chip chip(String text, boolean doubtfulLeader) {
        var colour = "badge-" + kind.name().toLowerCase(Locale.ROOT);
        boolean plain = kind == Kind.LEADER && doubtfulLeader;
        return new ChipRow.Chip(text, plain ? List.of("badge") : List.of("badge", colour));
    }

    /// Returns a member's badges, the database role first. The leader gets no voter badge, since it
    /// always votes.
    static List<RoleBadge> of(ClusterMember member) {
        var badges = new ArrayList<RoleBadge>();
        if (member.isLeader()) {
            badges.add(new RoleBadge(Kind.LEADER, "leader"));
        } else if (member.isVoter()) {
            badges.add(new RoleBadge(Kind.VOTER, "voter"));
        } else if (member.isStandby()) {
            badges.add(new RoleBadge(Kind.STANDBY, "stand-by"));
        }
        member.roles().stream()
                .filter(role -> !role.isBlank() && !DATABASE_ROLES.contains(role))
                .distinct()
                .map(RoleBadge::other)
                .forEach(badges::add);
        return List.copyOf(badges);
    }

    private static RoleBadge other(String role) {
        var hub = role.equals(MemberRole.EVENT_HUB) || role.equals(MemberRole.CONTROL_PLANE);
        return new RoleBadge(hub ? Kind.EVENT_HUB : Kind.OTHER, role);
    }
}
