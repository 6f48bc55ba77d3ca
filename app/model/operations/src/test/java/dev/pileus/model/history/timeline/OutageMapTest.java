package dev.pileus.model.history.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.api.StatusCode;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.history.HistoryStore;
import dev.pileus.model.repair.AnsweringMembers.DatabaseMember;
import dev.pileus.model.repair.diagnosis.ClusterDiagnosis;
import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.repair.evidence.PortReading;
import dev.pileus.model.repair.evidence.Roster;
import dev.pileus.model.repair.outage.ClusterOutage;
import dev.pileus.model.repair.outage.OutageMap;
import dev.pileus.model.repair.outage.RecordedMap;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the console makes of a recorded timeline when the cluster is down.
class OutageMapTest {
    private static final Messages ENGLISH =
            new Messages(Language.ENGLISH, Clock.fixed(Recording.START, ZoneOffset.UTC));

    @TempDir private Path folder;

    @Test
    void replacesTheErrorsOfADeadMemberByTheLastKnownStates() {
        try (var recording = new Recording(folder)) {
            recording.see(Maps.image(Maps.running("db", "m2"), Maps.running("web", "m2")));
            recording.see(Maps.image(Maps.running("db", "m2"), onM2("web", StatusCode.STOPPED)));
            recording.see(
                    Maps.image(
                            onM2("db", StatusCode.ERROR),
                            onM2("web", StatusCode.ERROR),
                            onM2("new", StatusCode.ERROR)));
        }

        var recorded =
                RecordedMap.read(
                        ClusterImage.nothing(),
                        Optional.of(new HistoryStore(folder.resolve("cluster.db"))),
                        () -> Recording.START.plusSeconds(7200));
        var map = new OutageMap(recorded, Optional.empty(), Map.of("default/db", Recording.START));

        assertThat(ENGLISH.text(map.caption())).isEqualTo("As recorded at 08:00");
        assertThat(recorded.instancesOn("m2"))
                .map(instance -> instance.key().name() + " " + ENGLISH.text(map.note(instance)))
                .containsExactlyInAnyOrder(
                        "db was running · backup 08:00",
                        "web was stopped · no backup known",
                        "new state unknown · no backup known");
        assertThat(map.cards())
                .hasSize(2)
                .map(OutageMap.Card::member)
                .noneMatch(member -> member.isLeader() || member.image().answers());
    }

    @Test
    void showsTheDiagnosedMembersWithoutAHistory() {
        var map =
                new OutageMap(
                        RecordedMap.NONE, silent(Roster.Source.ADDRESSES, "m2:8443"), Map.of());

        assertThat(map.cards()).map(card -> card.member().name()).containsExactly("m2:8443");
    }

    @Test
    void recognisesASeenMemberThatWasDiagnosedByAddress() {
        var seen = RecordedMap.read(Maps.image(), Optional.empty(), () -> Recording.START);
        var map = new OutageMap(seen, silent(Roster.Source.ADDRESSES, "m2:8443"), Map.of());

        assertThat(map.cards()).map(card -> card.member().name()).containsExactly("m1", "m2");
        assertThat(map.diagnosed("m2")).isPresent();
    }

    @Test
    void saysWhichMemberWasInMaintenance() {
        var last =
                Maps.image(List.of(Maps.leader("m1"), Maps.member("m2", "Evacuated")), List.of());
        var seen = RecordedMap.read(last, Optional.empty(), () -> Recording.START);
        var map = new OutageMap(seen, silent(Roster.Source.HISTORY, "m2"), Map.of());

        assertThat(map.cards())
                .map(card -> ENGLISH.text(card.remark().detail()))
                .map(detail -> detail.startsWith("It was in maintenance. "))
                .containsExactly(false, true);
    }

    @Test
    void blamesNoVoterIfNothingResponds() {
        var map = new OutageMap(RecordedMap.NONE, silent(Roster.Source.HISTORY, "m2"), Map.of());

        assertThat(map.facts().missingVoters()).isEmpty();
    }

    @Test
    void countsTheHostOfAHungVoterAsResponding() {
        var hung = diagnosis(Roster.Source.HISTORY, "m2", PortReading.State.ACCEPTS);

        assertThat(new OutageMap(RecordedMap.NONE, hung, Map.of()).facts().respondingVoters())
                .containsExactly("m2");
    }

    @Test
    void onlyAFaultOfTheClusterIsAnOutage() {
        assertThat(ClusterOutage.isShownBy(Maps.image())).isFalse();
        assertThat(isOutage(new Trouble.NoLeader(""))).isTrue();
        assertThat(isOutage(new Trouble.Refused(503, ""))).isTrue();
        assertThat(isOutage(new Trouble.NotTrusted(""))).isFalse();
    }

    private static boolean isOutage(Trouble trouble) {
        return ClusterOutage.isShownBy(
                Maps.linked(Maps.image(), new Link.Interrupted(trouble, Recording.START)));
    }

    private static Instance onM2(String name, int status) {
        return Maps.instance("default", name, "m2", status);
    }

    private static Optional<ClusterDiagnosis> silent(Roster.Source source, String name) {
        return diagnosis(source, name, PortReading.State.SILENT);
    }

    private static Optional<ClusterDiagnosis> diagnosis(
            Roster.Source source, String name, PortReading.State port) {
        var member = new DatabaseMember(name, "https://m2:8443", "voter", Optional.empty());
        var roster = Roster.of(source, Recording.START, List.of(member));
        var reading =
                MemberReading.unasked(member, roster)
                        .with(new PortReading(port, Optional.empty(), ""))
                        .completed();
        return Optional.of(
                ClusterDiagnosis.of(
                        new ClusterEvidence(
                                roster, List.of(reading), Optional.empty(), Recording.START),
                        true));
    }
}
