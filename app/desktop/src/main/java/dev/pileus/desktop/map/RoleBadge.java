package dev.pileus.desktop.map;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberRole;
import dev.pileus.desktop.theme.internal.Widgets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import javafx.scene.control.Label;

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

    /// Creates the badge's node.
    ///
    /// @param doubtfulLeader whether a leader's badge loses its colour
    Label label(String text, boolean doubtfulLeader) {
        var label = Widgets.label(text, "badge");
        if (kind != Kind.LEADER || !doubtfulLeader) {
            label.getStyleClass().add("badge-" + kind.name().toLowerCase(Locale.ROOT));
        }
        label.setUserData(this);
        return label;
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
