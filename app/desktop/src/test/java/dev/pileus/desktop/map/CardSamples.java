package dev.pileus.desktop.map;

import dev.pileus.api.MemberStatus;
import dev.pileus.model.cluster.Reachability;
import dev.pileus.model.forecast.status.States;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;

/// Cards for tests that need no server.
final class CardSamples {
    private static final RoleBadge LEADER = new RoleBadge(RoleBadge.Kind.LEADER, "leader");
    private static final RoleBadge VOTER = new RoleBadge(RoleBadge.Kind.VOTER, "voter");

    private CardSamples() {}

    static CardContent leader(String name, String domain) {
        return card(name, domain, List.of("default"), List.of(LEADER));
    }

    static CardContent voter(String name, String domain) {
        return card(name, domain, List.of("default"), List.of(VOTER));
    }

    static CardContent standby(String name, String domain) {
        var badge = new RoleBadge(RoleBadge.Kind.STANDBY, "stand-by");
        return card(name, domain, List.of("default"), List.of(badge));
    }

    static CardContent spare(String name, String domain, String... groups) {
        return card(name, domain, List.of(groups), List.of());
    }

    /// A voter that is evacuated.
    static CardContent resting(String name, String domain) {
        return card(name, domain, MemberStatus.EVACUATED, List.of("default"), List.of(VOTER));
    }

    private static CardContent card(
            String name, String domain, List<String> groups, List<RoleBadge> badges) {
        return card(name, domain, MemberStatus.ONLINE, groups, badges);
    }

    private static CardContent card(
            String name,
            String domain,
            MemberStatus status,
            List<String> groups,
            List<RoleBadge> badges) {
        return new CardContent(
                name,
                "10.0.0.1",
                status,
                status.name(),
                "",
                new CardContent.Presence(
                        States.tone(status),
                        Phrase.verbatim(status.name()),
                        Reachability.answers(Reachability.Probe.HEARTBEAT),
                        true,
                        false,
                        Optional.empty(),
                        Optional.empty()),
                badges,
                domain,
                groups,
                List.of(),
                Optional.empty(),
                false);
    }
}
