package dev.pileus.desktop.map;

import dev.pileus.api.MemberStatus;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.forecast.FailureImpact;
import dev.pileus.model.forecast.status.States;
import dev.pileus.model.members.tokens.ExpectedMember;
import dev.pileus.model.text.Messages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/// Provides the localized texts of the cluster map's member cards and of the lanes that group them.
final class CardTexts {
    private final Messages messages;

    CardTexts(Messages messages) {
        this.messages = messages;
    }

    Messages messages() {
        return messages;
    }

    String processor() {
        return messages.text("map.processor");
    }

    /// Returns the label for an overloaded member's load meter.
    ///
    /// @param load the host's load average
    String overload(double load) {
        return messages.text("map.processor.overload", messages.text("figures.load", load));
    }

    String memory() {
        return messages.text("map.memory");
    }

    String neededTag() {
        return messages.text("map.needed.tag");
    }

    String needed() {
        return messages.text("map.needed");
    }

    String arrivals(int count) {
        return messages.text("map.arrivals", count);
    }

    /// Returns a map lane's summary: the numbers of members, members in maintenance, voters and
    /// expected members.
    ///
    /// If some members do not answer, their number replaces the summary. Otherwise, if the quorum
    /// depends on the lane and no server is expected in it, a warning replaces it.
    String lane(MapLayout.Lane lane) {
        var silent = lane.silent();
        if (silent > 0) {
            return messages.text("map.laneSilent", silent);
        }
        if (lane.expected() == 0
                && lane.impact().filter(FailureImpact::stopsDatabase).isPresent()) {
            return neededTag();
        }
        if (lane.expected() > 0 && lane.cards().isEmpty() && lane.resting().isEmpty()) {
            return messages.text("map.laneOnlyExpects", lane.expected());
        }
        return lane.expected() == 0
                ? members(lane)
                : messages.text("map.laneExpects", members(lane), lane.expected());
    }

    private String members(MapLayout.Lane lane) {
        var standing = lane.cards().size();
        var resting = lane.resting().size();
        if (resting == 0) {
            return messages.text("map.laneSummary", standing, lane.voters());
        }
        return standing == 0
                ? messages.text("map.laneResting", resting, lane.voters())
                : messages.text("map.lanePartlyResting", standing, resting, lane.voters());
    }

    /// Returns the time until the join token expires; empty once it has expired or the join has
    /// begun.
    String timeLeft(ExpectedMember member) {
        return member.token()
                .map(token -> Duration.between(messages.moments().now(), token.expiresAt()))
                .filter(left -> !left.isNegative())
                .map(left -> messages.text("map.expected.left", messages.moments().duration(left)))
                .orElse("");
    }

    /// Returns the symbol of a database role; empty for other roles.
    String sign(RoleBadge badge) {
        return switch (badge.kind()) {
            case LEADER -> "♛";
            case VOTER -> "◆";
            case STANDBY -> "◇";
            case EVENT_HUB, OTHER -> "";
        };
    }

    private String badge(RoleBadge badge) {
        return switch (badge.kind()) {
            case LEADER -> sign(badge) + " " + messages.text("map.role.leader");
            case VOTER -> sign(badge) + " " + messages.text("map.role.voter");
            case STANDBY -> sign(badge) + " " + messages.text("map.role.standby");
            case EVENT_HUB, OTHER -> badge.role();
        };
    }

    /// Returns the text of a role badge on a member's card. A leader whose role is not confirmed is
    /// labelled as the last known leader.
    String badge(CardContent card, RoleBadge badge) {
        return badge.kind() == RoleBadge.Kind.LEADER && card.isDoubtfulLeader()
                ? messages.text("map.role.lastLeader")
                : badge(badge);
    }

    /// Returns a member's roles as chips.
    ///
    /// @param signs whether a database role shows only its symbol
    List<ChipRow.Chip> roles(CardContent card, boolean signs) {
        var chips = new ArrayList<ChipRow.Chip>();
        for (var badge : card.badges()) {
            var text = signs && !sign(badge).isEmpty() ? sign(badge) : badge(card, badge);
            chips.add(badge.chip(text, card.isDoubtfulLeader()));
        }
        return chips;
    }

    /// Returns a member's status text and, if it does not answer, since when.
    String condition(CardContent card) {
        var name = messages.text(card.presence().name());
        if (!card.isMissing() || card.presence().name().equals(OwnWork.LEFT_OUT_STATUS)) {
            return name;
        }
        var key = card.condition() == MemberStatus.OFFLINE ? "map.offlineSince" : "map.silentSince";
        return card.presence()
                .reachability()
                .since()
                .map(since -> messages.text(key, messages.moments().at(since), name))
                .orElse(name);
    }

    /// Returns the status of a member in maintenance, which always says whether the member answers.
    ///
    /// @param returned whether the member has restarted during this maintenance; if it answers now,
    ///   the text says "online again"
    String inMaintenance(CardContent card, boolean returned) {
        if (card.presence().reachability().hasFailed()) {
            return condition(card);
        }
        var answers = returned ? "map.answersAgain" : "map.answers";
        return messages.text(card.answers() ? answers : "map.unchecked", condition(card));
    }

    /// Returns who works on a member or has evacuated it; may be empty.
    String work(CardContent card) {
        return card.presence().work().map(messages::text).orElse("");
    }

    /// Returns the server's status message, localized if it is a known one. Omits it where it
    /// contradicts the member's reachability. A finding's evidence takes its place, or else the
    /// work of a console, unless the member is missing.
    String message(CardContent card) {
        if (card.presence().finding().isPresent()) {
            return messages.text(card.presence().finding().get());
        }
        if (card.presence().work().isPresent() && !card.isMissing()) {
            return work(card);
        }
        return card.condition() == MemberStatus.ONLINE && !card.answers()
                ? ""
                : messages.text(States.remark(card.message()));
    }

    /// Describes a member's database role: leader, voter, voter whose vote is missing, or stand-by.
    ///
    /// @param replaces the voters that a stand-by would probably replace
    String duty(CardContent card, List<String> replaces) {
        if (card.isStandby()) {
            return replaces.isEmpty()
                    ? messages.text("map.raft.standby")
                    : messages.text("map.raft.replaces", String.join(", ", replaces));
        }
        if (card.isSilent()) {
            return messages.text("map.raft.voteMissing");
        }
        boolean leads = card.isLeader() && !card.isDoubtfulLeader();
        return messages.text(leads ? "map.raft.leads" : "map.raft.votes");
    }

    /// Returns the text for the Raft view that says whether a member answers.
    String answering(CardContent card) {
        if (card.condition() == MemberStatus.ONLINE) {
            boolean fine = card.answers() && card.presence().finding().isEmpty();
            return fine ? messages.text("map.raft.answers") : condition(card);
        }
        return card.condition().inMaintenance() ? inMaintenance(card, false) : condition(card);
    }

    /// Returns the label that a failure preview puts on a card; empty for none.
    String effect(FailureMarks.Effect effect, CardContent card) {
        return switch (effect) {
            case NONE -> "";
            case FAILS ->
                    messages.text(
                            "map.whatIf.fails",
                            card.dots().stream()
                                    .filter(dot ->
                                            dot.isUp()
                                                    || (card.answers()
                                                            && dot.tone()
                                                                    == InstanceDot.Tone.UNKNOWN))
                                    .count());
            case PROMOTED -> messages.text("map.whatIf.promoted");
            case LOSES_DATABASE -> messages.text("map.whatIf.noDatabase");
        };
    }

    /// Returns the label that says how a member in a past view of the map differs from the present;
    /// empty if it does not.
    String difference(PastMap.Marks marks, CardContent card) {
        var tag = marks.tags().get(card.member());
        return tag == null ? "" : messages.text(tag);
    }

    String accessible(CardContent card) {
        var roles =
                card.badges().stream()
                        .flatMap(badge -> badge.roles().stream())
                        .collect(Collectors.joining(", "));
        var text =
                messages.text(
                        "map.accessibleCard",
                        card.member(),
                        condition(card),
                        message(card),
                        roles,
                        card.dots().size(),
                        card.home());
        if (!card.groups().isEmpty()) {
            text += " " + messages.text("map.accessibleGroups", String.join(", ", card.groups()));
        }
        return card.needed() ? text + " " + needed() : text;
    }

    /// Returns the numbers of members and, once they have been read, of instances.
    String summary(ClusterImage image) {
        var parts = new ArrayList<String>();
        parts.add(messages.text("map.summary.members", image.members().size()));
        if (image.isCurrent(UnreadPart.Part.INSTANCES)) {
            parts.add(messages.text("map.summary.instances", image.instances().size()));
        }
        return String.join(" · ", parts);
    }

    /// Returns `54 of 64 GiB`, or for two amounts `54 → 30 of 64 GiB`.
    String memory(long total, long... used) {
        var whole = messages.quantities().bytes(total);
        var unit = whole.substring(whole.indexOf(' ') + 1);
        var amounts = Arrays.stream(used).mapToObj(messages.quantities()::bytes).toList();
        var all = String.join(" → ", amounts);
        boolean alike = amounts.stream().allMatch(one -> one.endsWith(" " + unit));
        return messages.text("map.memory.of", alike ? all.replace(" " + unit, "") : all, whole);
    }

    String instance(InstanceDot dot) {
        var status =
                dot.tone() == InstanceDot.Tone.UNKNOWN
                        ? messages.text("status.instance.unknown")
                        : dot.status();
        return dot.project().equals("default")
                ? messages.text("map.instance", dot.name(), status)
                : messages.text("map.instanceInProject", dot.name(), status, dot.project());
    }
}
