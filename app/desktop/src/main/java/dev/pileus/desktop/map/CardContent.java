package dev.pileus.desktop.map;

import dev.pileus.api.Instance;
import dev.pileus.api.MemberStatus;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.MemberImage.MemberLoad;
import dev.pileus.model.cluster.Reachability;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.forecast.status.InstanceReach;
import dev.pileus.model.forecast.status.MemberStanding;
import dev.pileus.model.health.PlacedFindings;
import dev.pileus.model.health.PlacedFindings.Placed;
import dev.pileus.model.history.timeline.RecordedInstance;
import dev.pileus.model.history.timeline.RecordedMember;
import dev.pileus.model.repair.outage.OutageMap;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.NaturalOrder;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.net.URI;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The data shown on a member's card. A card with equal content is not repainted.
///
/// @param status the status string from the server
/// @param home the failure domain
/// @param dots the instances by name, so that none jumps when its state changes; computed when
///   read, since a large map draws few cards
/// @param needed whether the database would lose quorum without this member
record CardContent(
        String member,
        String address,
        MemberStatus condition,
        String status,
        String message,
        Presence presence,
        List<RoleBadge> badges,
        String home,
        List<String> groups,
        List<InstanceDot> dots,
        Optional<MemberLoad> load,
        boolean needed) {
    private static final Comparator<InstanceDot> DOT_ORDER =
            Comparator.comparing(InstanceDot::name, NaturalOrder.IGNORING_CASE)
                    .thenComparing(InstanceDot::project);

    /// A member's status and reachability, as shown on its card.
    ///
    /// @param name the status, with the reachability where the status does not tell it
    /// @param current whether the status and the roles come from a current, undisputed member list
    /// @param diagnosed whether the name and the message are those of a diagnosis
    /// @param work who works on the member or has evacuated it, since when, and why
    /// @param finding the evidence of the finding whose colour and headline replace the status
    record Presence(
            Tone tone,
            Phrase name,
            Reachability reachability,
            boolean current,
            boolean diagnosed,
            Optional<Phrase> work,
            Optional<Phrase> finding) {
        static Presence of(MemberImage member, MemberStanding standing, boolean current) {
            return new Presence(
                    standing.tone(),
                    standing.name(),
                    member.reachability(),
                    current,
                    false,
                    Optional.empty(),
                    Optional.empty());
        }

        static Presence of(MemberImage member, OwnWork work, boolean current) {
            var standing = MemberStanding.of(member, work);
            return new Presence(
                    standing.tone(),
                    standing.name(),
                    member.reachability(),
                    current,
                    false,
                    work.attribution(member),
                    Optional.empty());
        }

        /// Returns this presence with a finding in place of a status that says nothing is wrong.
        Presence with(Optional<Placed> worst) {
            return worst.filter(_ -> tone == Tone.OK)
                    .map(placed ->
                            new Presence(
                                    placed.tone(),
                                    placed.brief(),
                                    reachability,
                                    current,
                                    false,
                                    work,
                                    Optional.of(placed.evidence())))
                    .orElse(this);
        }
    }

    static CardContent of(MemberImage image, Collection<Instance> instances) {
        return of(
                image,
                instances.stream().map(instance -> InstanceDot.of(instance, image.answers())),
                false,
                Presence.of(image, MemberStanding.of(image), true));
    }

    /// Returns the card content of a member from the recorded history. It never marks the member as
    /// needed for quorum.
    static CardContent of(RecordedMember member) {
        var image = member.image();
        return of(
                image,
                Stream.empty(),
                false,
                Presence.of(image, MemberStanding.of(image), !member.disputed()));
    }

    /// Returns the card of a member during an outage, when no instance is known to run.
    static CardContent of(
            OutageMap.Card card, List<RecordedInstance> instances, Messages messages) {
        var plain = of(card.member());
        var remark = card.remark();
        return new CardContent(
                plain.member,
                plain.address,
                plain.condition,
                plain.status,
                messages.text(remark.detail()),
                new Presence(
                        remark.tone(),
                        remark.headline(),
                        plain.presence.reachability(),
                        false,
                        true,
                        Optional.empty(),
                        Optional.empty()),
                plain.badges,
                plain.home,
                plain.groups,
                sorted(instances.stream().map(instance -> InstanceDot.of(instance, false))),
                Optional.empty(),
                false);
    }

    /// Returns this card with instances from the recorded history.
    CardContent with(Collection<RecordedInstance> instances) {
        return withDots(sorted(instances.stream().map(one -> InstanceDot.of(one, answers()))));
    }

    /// Returns this card with the instances marked that should run but do not.
    CardContent marking(Set<InstanceKey> failed) {
        return failed.isEmpty()
                ? this
                : withDots(
                        new LazyList<>(() ->
                                sorted(
                                        dots.stream()
                                                .map(dot ->
                                                        dot.markedIf(
                                                                failed.contains(dot.key()))))));
    }

    private CardContent withDots(List<InstanceDot> others) {
        return new CardContent(
                member, address, condition, status, message, presence, badges, home, groups, others,
                load, needed);
    }

    private static List<InstanceDot> sorted(Stream<InstanceDot> dots) {
        return new LazyList<>(() -> dots.sorted(DOT_ORDER).toList());
    }

    private static Stream<InstanceDot> dots(
            MemberImage member, Collection<Instance> instances, ClusterImage image) {
        boolean known = image.isCurrent(UnreadPart.Part.INSTANCES) && member.answers();
        var findings = PlacedFindings.in(image);
        return instances.stream()
                .map(instance ->
                        InstanceDot.of(
                                instance, known && !InstanceReach.isUnreached(instance, image)))
                .map(dot -> dot.markedIf(findings.outageOf(dot.key()).isPresent()));
    }

    /// Returns the card content for a member and its instances.
    ///
    /// @param tight whether losing one more voter would lose quorum
    private static CardContent of(
            MemberImage image, Stream<InstanceDot> dots, boolean tight, Presence presence) {
        var member = image.member();
        var answers = image.answers();
        return new CardContent(
                member.serverName(),
                address(member.url()),
                image.condition(),
                member.status(),
                OwnWork.statusMessage(image),
                presence,
                RoleBadge.of(member),
                member.failureDomain(),
                member.groups().stream().sorted().toList(),
                sorted(dots),
                answers ? image.load() : Optional.empty(),
                tight && answers && member.isVoter());
    }

    /// Returns the card contents of all members by name, in the order of the member list. Makes one
    /// pass over the instances.
    static Map<String, CardContent> allOf(ClusterImage image) {
        var byMember =
                image.instances().stream().collect(Collectors.groupingBy(Instance::location));
        var quorum = Quorum.of(image);
        var work = OwnWork.of(image);
        var findings = PlacedFindings.in(image);
        boolean tight = quorum.holds() && quorum.survives() == 0;
        boolean current = Doubt.aboutMemberList(image).isEmpty();
        return image.members().stream()
                .collect(
                        Collectors.toMap(
                                MemberImage::name,
                                member ->
                                        of(
                                                member,
                                                dots(
                                                        member,
                                                        byMember.getOrDefault(
                                                                member.name(), List.of()),
                                                        image),
                                                tight,
                                                Presence.of(member, work, current)
                                                        .with(
                                                                findings.worst(
                                                                        new Entity.Member(
                                                                                member.name())))),
                                (first, second) -> first,
                                LinkedHashMap::new));
    }

    /// Returns the number of instances for each status string from the server.
    Map<String, Long> instanceCounts() {
        return dots.stream()
                .collect(
                        Collectors.groupingBy(
                                InstanceDot::status, TreeMap::new, Collectors.counting()));
    }

    boolean answers() {
        return presence.reachability().state() == Reachability.State.ANSWERS;
    }

    /// Returns whether the member answers, but has a finding that is an error.
    boolean hasError() {
        return presence.finding().isPresent() && presence.tone() == Tone.DANGER;
    }

    boolean isSilent() {
        return presence.reachability().state() == Reachability.State.SILENT;
    }

    /// Returns whether the member is silent, and no rolling maintenance expects that.
    boolean isMissing() {
        return isSilent() && presence.tone() == Tone.DANGER;
    }

    /// Returns whether requests to the member fail before the cluster counts it as offline, and no
    /// rolling maintenance expects that.
    boolean isFailing() {
        return presence.reachability().hasFailed()
                && !isSilent()
                && presence.tone() == Tone.CAUTION;
    }

    /// Returns whether the member is listed as database leader but may have lost that role, because
    /// it does not answer or the member list is not current.
    boolean isDoubtfulLeader() {
        return isLeader() && !(presence.current() && answers());
    }

    boolean isStandby() {
        return badges.stream().anyMatch(badge -> badge.kind() == RoleBadge.Kind.STANDBY);
    }

    boolean isLeader() {
        return badges.stream().anyMatch(badge -> badge.kind() == RoleBadge.Kind.LEADER);
    }

    boolean holdsDatabase() {
        return badges.stream()
                .anyMatch(badge ->
                        switch (badge.kind()) {
                            case LEADER, VOTER, STANDBY -> true;
                            case EVENT_HUB, OTHER -> false;
                        });
    }

    /// Returns `host:port` of a member's URL, without the port if it is the default 8443.
    private static String address(String url) {
        try {
            var authority = URI.create(url).getAuthority();
            return authority == null ? url : authority.replaceFirst(":8443$", "");
        } catch (IllegalArgumentException unreadable) {
            return url;
        }
    }
}
