package dev.pileus.model.repair.outage;

import dev.pileus.api.MemberRole;
import dev.pileus.api.StatusCode;
import dev.pileus.model.backup.job.BackupStatus;
import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.OutageFacts;
import dev.pileus.model.history.timeline.RecordedInstance;
import dev.pileus.model.history.timeline.RecordedMember;
import dev.pileus.model.history.timeline.RecordedMember.Presence;
import dev.pileus.model.repair.diagnosis.ClusterDiagnosis;
import dev.pileus.model.repair.diagnosis.MemberDiagnosis;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.repair.evidence.Roster;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/// The map of a cluster that cannot be read: what was recorded, and what its members say now.
///
/// @param backups the start of each instance's newest backup, by `project/name`, since the history
///   records no other identity
public record OutageMap(
        RecordedMap recorded, Optional<ClusterDiagnosis> diagnosis, Map<String, Instant> backups) {
    /// A member with its present reachability, and the two lines of its card.
    public record Card(RecordedMember member, Remark remark) {}

    /// Returns the value for [#backups] from what this computer has recorded.
    public static Map<String, Instant> backupsIn(BackupStatus status) {
        return status.inventory().copies().entrySet().stream()
                .filter(copy -> copy.getKey().kind() == DataIdentity.Kind.INSTANCE)
                .collect(
                        Collectors.toMap(
                                copy -> copy.getKey().name(),
                                Map.Entry::getValue,
                                BinaryOperator.maxBy(Instant::compareTo)));
    }

    /// Returns the recorded members, and then those that only the diagnosis knows.
    public List<Card> cards() {
        var cards = new ArrayList<Card>();
        var others = new ArrayList<>(diagnosis.map(ClusterDiagnosis::members).orElse(List.of()));
        for (var member : recorded.members()) {
            var found = diagnosed(member.name());
            found.ifPresent(others::remove);
            cards.add(card(member, found));
        }
        others.forEach(member -> cards.add(card(unrecorded(member), Optional.of(member))));
        return cards;
    }

    /// Finds the diagnosis of a card's member, which the diagnosis may know by address only.
    public Optional<MemberDiagnosis> diagnosed(String name) {
        return diagnosis
                .flatMap(known -> known.member(name))
                .or(() ->
                        recorded.members().stream()
                                .filter(member -> member.name().equals(name))
                                .findFirst()
                                .flatMap(this::atAddressOf));
    }

    private Optional<MemberDiagnosis> atAddressOf(RecordedMember member) {
        return diagnosis
                .filter(known -> known.evidence().roster().source() == Roster.Source.ADDRESSES)
                .stream()
                .flatMap(known -> known.members().stream())
                .filter(asked -> asked.reading().member().url().equals(member.url()))
                .findFirst();
    }

    private static RecordedMember unrecorded(MemberDiagnosis member) {
        return new RecordedMember(
                member.name(),
                member.reading().member().url(),
                "",
                Presence.UNPROBED,
                Optional.empty(),
                List.of(),
                "",
                List.of(""),
                false);
    }

    /// Drops the recorded status, so that a member in maintenance gets a card with its cause too.
    private Card card(RecordedMember member, Optional<MemberDiagnosis> found) {
        boolean complete = diagnosis.filter(ClusterDiagnosis::complete).isPresent();
        var undiagnosed = complete ? "outage.member.unknown" : "outage.member.unasked";
        var remark = found.map(MemberDiagnosis::remark).orElse(Remark.neutral(undiagnosed));
        return new Card(
                new RecordedMember(
                        member.name(),
                        member.url(),
                        "",
                        found.map(OutageMap::presence).orElse(Presence.UNPROBED),
                        Optional.empty(),
                        roles(member, found),
                        member.failureDomain(),
                        member.groups(),
                        false),
                member.condition().inMaintenance() ? withMaintenance(remark) : remark);
    }

    private static Remark withMaintenance(Remark remark) {
        var detail = Phrase.of("outage.member.maintenance", remark.detail());
        return new Remark(remark.tone(), remark.headline(), detail);
    }

    private static Presence presence(MemberDiagnosis member) {
        if (member.reading().listens()) {
            return Presence.ANSWERS;
        }
        return member.isFaulty() ? Presence.SILENT : Presence.UNPROBED;
    }

    /// Returns the database role by which the diagnosis counts. No member is shown as the leader.
    private static List<String> roles(RecordedMember member, Optional<MemberDiagnosis> found) {
        return switch (found.map(asked -> asked.reading().member().role()).orElse("")) {
            case "voter" -> List.of(MemberRole.VOTER);
            case "stand-by" -> List.of(MemberRole.STANDBY);
            case "" ->
                    member.roles().stream()
                            .map(role -> role.equals(MemberRole.LEADER) ? MemberRole.VOTER : role)
                            .toList();
            default -> List.of();
        };
    }

    /// Returns a text such as "was running · backup 02:00".
    public Phrase note(RecordedInstance instance) {
        var state =
                Phrase.of(
                        switch (instance.statusCode()) {
                            case StatusCode.RUNNING, StatusCode.READY -> "outage.was.running";
                            case StatusCode.STOPPED -> "outage.was.stopped";
                            case StatusCode.FROZEN -> "outage.was.frozen";
                            default -> "outage.was.unknown";
                        });
        var backup = backups.get(instance.key().project() + "/" + instance.key().name());
        if (backup != null) {
            return Phrase.of("outage.backup", state, backup);
        }
        return backups.isEmpty() ? state : Phrase.of("outage.backup.none", state);
    }

    /// Says when the map was recorded, and when the members were asked.
    public Phrase caption() {
        var age =
                recorded.at()
                        .map(at -> Phrase.of("outage.recorded", at))
                        .orElse(Phrase.of("outage.unrecorded"));
        return diagnosis
                .filter(ClusterDiagnosis::complete)
                .map(known -> Phrase.of("outage.caption", age, known.evidence().at()))
                .orElse(age);
    }

    /// Returns what Health and the repair name. Silence everywhere is no evidence against a voter.
    public OutageFacts facts() {
        var missing =
                diagnosis
                        .filter(known -> known.complete() && !known.isOutOfReach())
                        .filter(known -> known.evidence().shutdown().isEmpty())
                        .map(ClusterDiagnosis::missingVoters)
                        .orElse(List.of());
        var held = new HashMap<String, List<InstanceKey>>();
        recorded.instances()
                .forEach((member, instances) ->
                        held.put(member, instances.stream().map(RecordedInstance::key).toList()));
        return new OutageFacts(
                missing.stream().map(MemberReading::name).toList(),
                missing.stream().filter(MemberReading::responds).map(MemberReading::name).toList(),
                held);
    }
}
