package dev.pileus.desktop.map;

import dev.pileus.model.forecast.FailureImpact;
import dev.pileus.model.members.tokens.ExpectedMember;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The content of the cluster map for `--dump`, as read from the member cards, replication edges
/// and status badges in the scene.
///
/// @param cards sorted by name, with one entry per member even if it has several cards
public record MapDump(
        List<Card> cards,
        List<Expected> expected,
        List<Mark> marks,
        List<Connection> edges,
        Pills pills) {
    public MapDump {
        cards = List.copyOf(cards);
        expected = List.copyOf(expected);
        marks = List.copyOf(marks);
        edges = List.copyOf(edges);
    }

    /// A member's card on the map, as written by `--dump`.
    ///
    /// @param status the status string from the server
    /// @param badges the roles that its badges represent
    /// @param lane its failure domain
    /// @param instances the number of instances by status
    /// @param reachability `answers`, `silent` or `unknown`, whatever the status
    /// @param current false if the member list is outdated, or the members do not agree on a leader
    public record Card(
            String name,
            String address,
            String status,
            String message,
            List<String> badges,
            String lane,
            List<String> groups,
            Map<String, Long> instances,
            String reachability,
            boolean current) {}

    /// A server that is expected to join.
    ///
    /// @param lane its failure domain
    /// @param expires the expiry of its join token in ISO 8601; empty once it has begun to join
    public record Expected(String name, String lane, String expires) {}

    /// A member or failure domain without which the database would lose quorum.
    ///
    /// @param kind `member` or `failure-domain`
    public record Mark(String kind, String name) {}

    /// A database replication edge between two members.
    public record Connection(String from, String to) {}

    /// The texts of the quorum and certificate badges in the top bar.
    public record Pills(String quorum, String certificate) {}

    static MapDump read(MapStage stage, MaintenanceTray tray, Pills pills) {
        var contents =
                Stream.concat(
                                stage.contents().stream(),
                                tray.cards().stream().flatMap(card -> card.content().stream()))
                        .toList();
        var cards = new TreeMap<String, Card>();
        contents.forEach(content -> cards.putIfAbsent(content.member(), card(content)));
        var edges =
                stage.edges().stream()
                        .map(edge ->
                                new Connection(
                                        edge.from().card().member(), edge.to().card().member()))
                        .toList();
        var expected =
                stage.shown().expected().stream()
                        .map(place -> expected(place.member()))
                        .distinct()
                        .toList();
        return new MapDump(
                List.copyOf(cards.values()), expected, marks(stage, contents), edges, pills);
    }

    private static List<Mark> marks(MapStage stage, List<CardContent> contents) {
        var domains =
                stage.shown().lanes().stream()
                        .filter(lane ->
                                lane.impact().filter(FailureImpact::stopsDatabase).isPresent())
                        .map(lane -> new Mark("failure-domain", lane.name()));
        var members =
                contents.stream()
                        .filter(CardContent::needed)
                        .map(card -> new Mark("member", card.member()))
                        .distinct();
        return Stream.concat(domains, members).toList();
    }

    private static Expected expected(ExpectedMember member) {
        return new Expected(
                member.name(),
                member.failureDomain(),
                member.token().map(token -> token.expiresAt().toString()).orElse(""));
    }

    private static Card card(CardContent content) {
        return new Card(
                content.member(),
                content.address(),
                content.status(),
                content.message(),
                content.badges().stream().flatMap(badge -> badge.roles().stream()).toList(),
                content.home(),
                content.groups(),
                content.instanceCounts(),
                content.presence().reachability().state().name().toLowerCase(Locale.ROOT),
                content.presence().current());
    }
}
