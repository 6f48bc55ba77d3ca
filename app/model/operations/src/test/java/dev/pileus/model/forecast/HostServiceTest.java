package dev.pileus.model.forecast;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.Reachability;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.forecast.maintenance.MemberVerdict;
import dev.pileus.model.forecast.maintenance.MemberVerdict.Answer;
import dev.pileus.model.forecast.status.FailureTexts;
import dev.pileus.model.forecast.status.VerdictRow;
import dev.pileus.model.forecast.status.WhatIf;
import dev.pileus.model.hosts.services.HostStatements;
import dev.pileus.model.members.MemberRequest;
import dev.pileus.model.rolling.state.RunMarker;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class HostServiceTest {
    private final Scene scene = Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3", "m4");
    private final Messages messages = new Messages(Language.ENGLISH, Clock.systemUTC());

    private MemberVerdict verdict() {
        return MemberVerdict.of(scene.image(), "m4");
    }

    private String rows() {
        return VerdictRow.of(MemberVerdict.of(scene.image(), "m4")).stream()
                .map(row -> messages.text(row.ground()))
                .collect(Collectors.joining("\n"));
    }

    @Test
    void votersInMaintenanceGoOneAtATime() {
        scene.status("Evacuated", "m2", "m3")
                .reach(Reachability.answers(Reachability.Probe.REQUEST), "m2", "m3");
        var headline = VerdictRow.headline(MemberVerdict.of(scene.image(), "m3"));
        assertThat(headline.tone()).isEqualTo(Tone.CAUTION);
        assertThat(messages.text(headline.headline())).isEqualTo("Only one of m2, m3 at a time.");
    }

    private void assertUnknown(String words) {
        assertThat(verdict().answer()).isEqualTo(Answer.UNKNOWN);
        assertThat(rows()).contains(words);
        var impact = FailureImpact.of(scene.image(), List.of("m4"));
        assertThat(FailureTexts.tone(impact)).isEqualTo(Tone.CAUTION);
        assertThat(messages.text(WhatIf.of(scene.image(), List.of("m4"), impact).sentences()))
                .contains(words);
    }

    @ParameterizedTest
    @CsvSource({
        "ceph,Ceph may",
        "cephfs,Ceph may",
        "cephobject,Ceph may",
        "linstor,cannot ask linstor",
        "future,cannot ask future"
    })
    void aPoolThatIsNotLocalGivesUnknown(String driver, String words) {
        scene.pool("p", driver);
        assertUnknown(words);
    }

    @ParameterizedTest
    @CsvSource({"ovn,OVN was not asked", "future,cannot ask future"})
    void aNetworkThatIsNotLocalGivesUnknown(String type, String words) {
        scene.network("n", type);
        assertUnknown(words);
    }

    @ParameterizedTest
    @EnumSource(names = {"POOLS", "NETWORKS"})
    void anUnreadListMayHideAService(Part part) {
        scene.unread(part, "timeout");
        assertUnknown("could not be read");
    }

    @Test
    void theStatementCoversOnlyItsPool() {
        scene.pool("local", "zfs")
                .network("br", "bridge")
                .pool("far", "ceph", Map.of(HostStatements.POOL_KEY, "true"));
        assertThat(verdict().answer()).isEqualTo(Answer.NOW);
        scene.pool("near", "ceph");
        assertUnknown("Ceph may");
    }

    @Test
    void aSecondCephIsNotTheManagedOne() {
        new FakeCeph("m1", "m2", "m3").mark(scene).pool("ours", "ceph");
        assertThat(verdict().answer()).isEqualTo(Answer.NOW);
        scene.pool("theirs", "ceph", Map.of("ceph.cluster_name", "other"));
        assertUnknown("Ceph may");
    }

    @Test
    void anEvacuationDoesNotSuggestThatAForeignCephCanSpareTheHost() {
        var plan =
                Planner.plan(
                        new MemberRequest.Evacuate("m4", EvacuationMode.AUTOMATIC),
                        PlanFacts.of(scene.pool("p", "ceph").image(), ""));
        assertThat(plan.cautions())
                .extracting(Remark::headline)
                .contains(Phrase.of("services.plan.keepOn", "m4"));
    }

    @Test
    void unreadProfilesMayHideARun() {
        scene.unread(Part.PROFILES, "timeout");
        assertThat(verdict().answer()).isEqualTo(Answer.UNKNOWN);
    }

    @Test
    void aLostQuorumStaysANo() {
        scene.pool("p", "ceph").silent("m2");
        assertThat(MemberVerdict.of(scene.image(), "m3").answer()).isEqualTo(Answer.NO);
    }

    @Test
    void noMemberIsSafeDuringARollingMaintenance() {
        scene.profile(RunMarker.PROFILE);
        assertThat(verdict().answer()).isEqualTo(Answer.WAIT);
        assertThat(VerdictRow.of(verdict()).getFirst().title())
                .isEqualTo(Phrase.of("services.title.run"));
        assertThat(rows()).contains("The run may take down another member at any time.");
    }
}
