package dev.pileus.model.repair.certificates;

import static dev.pileus.model.change.SampleImages.incus;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.pileus.client.ClientException;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.PlanCase;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.Script;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.planfile.SamplePlans;
import dev.pileus.model.settings.certificates.CertificateChange;
import dev.pileus.model.settings.certificates.CertificateReplacement;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.trust.ClientCertificates;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.IdentityPem;
import dev.pileus.trust.ServerCertificates;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class CertificateRequestTest {
    private static final Instant NOW = Instant.parse("2026-12-19T12:00:00Z");
    private static final InstantSource TIME = InstantSource.fixed(NOW);
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final Fingerprint BEFORE = new Fingerprint("a".repeat(64));
    private static final ClientIdentity GOOD =
            CertificateReplacement.generate(incus().image(), TIME, RANDOM);
    private static final Instant END = GOOD.certificate().getNotAfter().toInstant();

    private final List<Set<Fingerprint>> expected = new ArrayList<>();

    static Stream<Arguments> obstacles() {
        var servers = new ServerCertificates(TIME, RANDOM);
        return Stream.of(
                arguments("certificate.stop.dates", GOOD, incus(), END.plusSeconds(1)),
                arguments(
                        "certificate.stop.names",
                        servers.create(List.of(), Set.of("192.0.2.99")),
                        incus(),
                        NOW),
                arguments(
                        "certificate.stop.usage",
                        new ClientCertificates(TIME, RANDOM).create("ann"),
                        incus(),
                        NOW),
                arguments("certificate.stop.online", GOOD, incus().silent("m2"), NOW),
                arguments("plan.forbidden", GOOD, incus().restricted(), NOW));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("obstacles")
    void aFailedCheckIsAnObstacle(String key, ClientIdentity next, Scene scene, Instant now)
            throws Exception {
        var plan = Planner.plan(request(next), facts(next, scene, now));

        assertThat(plan.obstacles()).map(Remark::headline).contains(Phrase.of(key));
        PlanCase.assertTranslated(plan);
        assertNotSent(plan, ConnectionMark.NONE, Consent.to(plan).onProduction());
    }

    @Test
    void aGeneratedCertificatePassesEveryCheck() {
        planning(GOOD, NOW).check();
    }

    @Test
    void aDoubtfulCheckIsACaution() {
        planning(GOOD, END.minusSeconds(60))
                .cautions("The certificate expires in less than 30 days.")
                .check();
        planning(new ServerCertificates(TIME, RANDOM).create(List.of("m1", "m3"), Set.of()), NOW)
                .cautions("The certificate has neither the name nor the address of m2.")
                .check();
    }

    @Test
    void needsAReviewAndRespectsTheMark() throws Exception {
        var plan = Planner.plan(request(GOOD), facts(GOOD, incus(), NOW));

        assertNotSent(plan, ConnectionMark.NONE, Consent.NONE);
        assertNotSent(
                plan, new ConnectionMark(ConnectionMark.Purpose.TEST, true), Consent.to(plan));
        assertNotSent(
                plan,
                new ConnectionMark(ConnectionMark.Purpose.PRODUCTION, false),
                Consent.to(plan));
    }

    @Test
    void aRefusalByTheServerRestoresThePin() throws Exception {
        var plan = Planner.plan(request(GOOD), facts(GOOD, incus(), NOW));
        try (var server = Script.start().refuses("/1.0/cluster/certificate", 400, "no");
                var client = server.client()) {
            var runner = new PlanRunner(client, () -> ConnectionMark.NONE);

            assertThatThrownBy(() -> runner.runOrThrow(plan, Consent.to(plan)))
                    .isInstanceOf(ClientException.class);
        }
        assertThat(expected).containsExactly(Set.of(BEFORE, GOOD.fingerprint()), Set.of(BEFORE));
    }

    @Test
    void switchesAcmeOffFirstAndSaysSo() {
        var scene =
                incus().config("acme.domain", "prod.test")
                        .config("acme.email", "ann@prod.test")
                        .config("acme.agree_tos", "true");

        var plan = (StepPlan) Planner.plan(request(GOOD), facts(GOOD, scene, NOW));

        assertThat(plan.steps()).hasSize(2);
        assertThat(plan.steps().getFirst().command()).endsWith("config unset acme.agree_tos");
        assertThat(plan.cautions()).hasSize(1).first().asString().contains("acmeOff");
        assertThat(plan.leftBehind(Set.of(plan.steps().getFirst()))).isPresent();
        assertThat(plan.leftBehind(Set.of())).isEmpty();
        PlanCase.assertTranslated(plan);
    }

    @Test
    void aStandaloneServerIsRefused() {
        assertThat(planWithPins(incus().standalone(), new ArrayList<>()).obstacles())
                .containsExactly(Remark.danger("certificate.stop.standalone"));
    }

    @Test
    void aRefusalByTheServerLeavesTheSavedPins() throws Exception {
        var unpinned = new ArrayList<Fingerprint>();
        var plan = planWithPins(incus(), unpinned);
        try (var server = Script.start().refuses("/1.0/cluster/certificate", 400, "no");
                var client = server.client()) {
            var runner = new PlanRunner(client, () -> ConnectionMark.NONE);
            assertThatThrownBy(() -> runner.runOrThrow(plan, Consent.to(plan)))
                    .isInstanceOf(ClientException.class);
        }
        assertThat(unpinned).isEmpty();
    }

    private PlannedChange planWithPins(Scene scene, List<Fingerprint> unpinned) {
        var request = request(GOOD);
        return Planner.plan(
                request,
                request.facts(
                        PlanFacts.of(SamplePlans.image(scene), ""),
                        GOOD,
                        client(NOW),
                        (before, _) -> unpinned.add(before)));
    }

    @Test
    void neverPrintsTheKey() {
        var plan = (StepPlan) Planner.plan(request(GOOD), facts(GOOD, incus(), NOW));
        var line = IdentityPem.of(GOOD).key().lines().toList().get(2);

        assertThat(request(GOOD) + " " + plan + " " + plan.steps())
                .doesNotContain(line, "PRIVATE KEY", GOOD.key().toString());
    }

    private void assertNotSent(PlannedChange plan, ConnectionMark mark, Consent consent)
            throws Exception {
        try (var server = Script.start();
                var client = server.client()) {
            assertThatThrownBy(() -> new PlanRunner(client, () -> mark).runOrThrow(plan, consent))
                    .isInstanceOf(StepPlan.FailedException.class);
            assertThat(server.requests()).isEmpty();
        }
        assertThat(expected).isEmpty();
    }

    private PlanCase planning(ClientIdentity next, Instant now) {
        return PlanCase.planning(request(next), SamplePlans.image(incus()))
                .in(facts(next, incus(), now))
                .steps(
                        "%s | Replace with %s | Other clients will have to accept the new certificate"
                                .formatted(BEFORE.shortForm(), next.fingerprint().shortForm()))
                .result("The cluster certificate is replaced.");
    }

    private static ClusterCertificateRequest request(ClientIdentity next) {
        return new ClusterCertificateRequest(next.fingerprint().hex(), Optional.empty());
    }

    private PlanFacts facts(ClientIdentity next, Scene scene, Instant now) {
        return request(next)
                .facts(PlanFacts.of(SamplePlans.image(scene), ""), next, client(now), (_, _) -> {});
    }

    private CertificateChange.Client client(Instant now) {
        return new CertificateChange.Client(InstantSource.fixed(now), expected::add, _ -> {});
    }
}
