package dev.pileus.model.hosts.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.briefing.Briefings;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.OvnStates;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.maintenance.MemberVerdict;
import dev.pileus.model.health.checks.HealthChecks;
import dev.pileus.model.health.survey.HealthSurvey;
import dev.pileus.model.hosts.services.ServiceAnswer.State;
import dev.pileus.model.members.MemberRequest;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostServicesTest {
    private final Scene scene =
            Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3").pool("p", "ceph").network("n", "ovn");

    private State ceph(int age, String... away) {
        var yes =
                ServiceAnswer.of(State.YES, "services.ceph.none", "")
                        .askedAt(Instant.EPOCH.minusSeconds(age));
        var answers =
                new HostAnswers(
                        Map.of(
                                new HostAnswers.Question(HostServices.CEPH, "m1"),
                                yes,
                                new HostAnswers.Question(HostServices.CEPH, "m2"),
                                yes));
        return HostServices.CEPH
                .without(scene.image().withObservation(answers), List.of(away))
                .orElseThrow()
                .state();
    }

    @Test
    void aYesIsAboutOneMemberAndExpires() {
        assertThat(ceph(119, "m1")).isEqualTo(State.YES);
        assertThat(List.of(ceph(121, "m1"), ceph(0, "m3"), ceph(0, "m1", "m2")))
                .containsOnly(State.UNKNOWN);
    }

    @Test
    void aYesEndsWhenAnotherMemberFails() {
        scene.justSilent("m3");
        assertThat(ceph(0, "m1")).isEqualTo(State.UNKNOWN);
    }

    @Test
    void aGateThatRefusesOneHostLeavesTheYesOfAnother() {
        var yes = ServiceAnswer.of(State.YES, "services.other.passes", "m2");
        var no = ServiceAnswer.of(State.NO, "services.other.refuses", "m1", "");
        var answers =
                new HostAnswers(
                        Map.of(
                                new HostAnswers.Question(HostServices.OTHER, "m2"),
                                yes.askedAt(Instant.EPOCH.minusSeconds(1)),
                                new HostAnswers.Question(HostServices.OTHER, "m1"),
                                no.with(List.of(ServiceAnswer.Fault.onHost("gate", no.ground())))
                                        .askedAt(Instant.EPOCH)));
        var image = scene.image().withObservation(answers);

        assertThat(HostAnswers.without(image, HostServices.OTHER, List.of("m2"), no).isYes())
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({"true,a,0,INTERRUPTS", "true,a,1,YES", "true,b,0,YES", "false,'',1,INTERRUPTS"})
    void cephNeedsAManagerOnAnotherHost(
            boolean available, String active, int standbys, State expected) {
        var stat =
                "{\"epoch\":1,\"available\":%s,\"active_name\":\"%s\",\"num_standby\":%d}"
                        .formatted(available, active, standbys);
        var hosts =
                RecordedHosts.answering(
                        scene.image(),
                        (host, script) -> {
                            if (script.contains("mgr stat")) {
                                return RecordedHosts.output(RecordedHosts.reply("mgr", 0, stat));
                            }
                            return RecordedHosts.ceph(host, script, RecordedHosts.HEALTHY, 0);
                        });

        assertThat(HostServices.CEPH.ask(scene.image(), "m1", hosts).state()).isEqualTo(expected);
    }

    private ClusterImage withUplinks(Map<String, Boolean> connected) {
        return scene.image()
                .withObservation(
                        new OvnStates(
                                Optional.empty(),
                                false,
                                Set.of(),
                                Map.of("", connected),
                                Instant.EPOCH));
    }

    private State gateways(Map<String, Boolean> connected) {
        return HostServices.OVN_GATEWAYS
                .without(withUplinks(connected), List.of("m1"))
                .orElseThrow()
                .state();
    }

    @Test
    void aGatewayTakesOverOnlyInServiceAndOnTheUplink() {
        assertThat(gateways(Map.of("m2", true, "m3", false))).isEqualTo(State.YES);
        assertThat(gateways(Map.of("m3", false))).isEqualTo(State.UNKNOWN);
        scene.status("Evacuated", "m2");
        assertThat(gateways(Map.of("m2", true, "m3", false))).isEqualTo(State.INTERRUPTS);
    }

    @Test
    void aGatewayNeedsItsControllerAlsoIfTheDatabasesRunElsewhere() {
        var image =
                withUplinks(Map.of("m2", true, "m3", false))
                        .withObservation(
                                new HostStatements(Set.of("ceph", "ovn"), "", Optional.empty()));
        var service = HostServices.OVN_GATEWAYS;
        assertThat(HostServices.toAsk(image, "m1")).containsExactly(service);
        var fault = new ServiceAnswer.Fault("controller@m2", false, true, Phrase.verbatim(""));
        var said =
                ServiceAnswer.of(State.UNKNOWN, "services.ovn.notFound", "")
                        .with(List.of(fault))
                        .askedAt(Instant.EPOCH);
        var answer =
                service.without(
                                image.withObservation(
                                        new HostAnswers(
                                                Map.of(
                                                        new HostAnswers.Question(service, "m1"),
                                                        said))),
                                List.of("m1"))
                        .orElseThrow();
        assertThat(answer.state()).isEqualTo(State.INTERRUPTS);
        assertThat(answer.faults()).containsExactly(fault);
    }

    @Test
    void evacuatingTheLastGatewayNeedsAnAcknowledgement() {
        var plan =
                Planner.plan(
                        new MemberRequest.Evacuate("m1", EvacuationMode.AUTOMATIC),
                        PlanFacts.of(withUplinks(Map.of("m2", false, "m3", false)), ""));
        assertThat(plan.acknowledgement()).contains(Phrase.of("services.plan.outage"));
        assertThat(Briefings.effects(plan, withUplinks(Map.of())))
                .anyMatch(line -> line.matches("DOWN_UNTIL_RESTORE .* last gateway to the uplink"));
    }

    @Test
    void theFirstChassisRoleTakesTheJobFromAllOthers() {
        var image = withUplinks(Map.of("m1", true, "m2", true, "m3", false));
        assertThat(UplinkGateways.effectOf(image, Map.of("m1", List.of("event-hub")))).isEmpty();
        assertThat(UplinkGateways.effectOf(image, Map.of("m1", List.of("ovn-chassis"))))
                .extracting(Remark::tone)
                .containsExactly(Tone.CAUTION);
        assertThat(UplinkGateways.effectOf(image, Map.of("m3", List.of("ovn-chassis"))))
                .extracting(Remark::tone)
                .containsExactly(Tone.DANGER);
    }

    @Test
    void servicesOnOtherHostsAllowAPlainYesAndACompleteCheck() {
        var unstated = withUplinks(Map.of("m1", true, "m2", true, "m3", true));
        var stated =
                unstated.withObservation(
                        new HostStatements(Set.of("ceph", "ovn"), "", Optional.empty()));
        assertThat(MemberVerdict.of(stated, "m2").answer()).isEqualTo(MemberVerdict.Answer.NOW);
        assertThat(unchecked(unstated)).contains("CEPH_HOSTS", "OVN_DATABASES");
        assertThat(unchecked(stated))
                .doesNotContain("CEPH_HOSTS", "OVN_DATABASES", "OVN_GATEWAYS", "OTHER_SERVICES");
    }

    @ParameterizedTest
    @CsvSource({
        "unix:/run/ovn/ovnnb_db.sock,true",
        "tcp:127.0.0.1:6641,true",
        "ssl:[::1]:6641,true",
        "ssl:[fd00::1]:6641,false",
        "tcp:192.0.2.127:6641,false"
    })
    void aDatabaseAtALocalAddressIsNotElsewhere(String connection, boolean asked) {
        var image =
                scene.config("network.ovn.northbound_connection", connection)
                        .image()
                        .withObservation(new HostStatements(Set.of("ovn"), "", Optional.empty()));

        assertThat(HostServices.OVN_DATABASES.needsAsking(image, "m1")).isEqualTo(asked);
    }

    private static List<String> unchecked(ClusterImage image) {
        return HealthChecks.evaluate(image, HealthSurvey.NONE, Instant.EPOCH).unchecked().stream()
                .map(one -> one.code().name())
                .toList();
    }
}
