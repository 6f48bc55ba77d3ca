package dev.pileus.model.repair.certificates;

import static dev.pileus.model.change.SampleImages.incus;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
import dev.pileus.model.forecast.Software;
import dev.pileus.model.planfile.SamplePlans;
import dev.pileus.model.settings.certificates.AcmeChange;
import dev.pileus.model.settings.certificates.AcmeRequest;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.trust.Authority;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AcmeRequestTest {
    private static final AcmeRequest REQUEST =
            new AcmeRequest(
                    "*.prod.test, Prod.test",
                    "ann@prod.test",
                    "https://ca.test/d",
                    Optional.empty());

    private final List<Authority> trusted = new ArrayList<>();

    @Test
    void namesTheDirectoryBeforeItAgreesToTheTerms() {
        var plan = (StepPlan) plan(REQUEST, incus().extension("acme"));

        assertThat(plan.obstacles()).isEmpty();
        assertThat(plan.acknowledgement()).isPresent();
        assertThat(plan.steps().getFirst().command())
                .containsSubsequence("acme.ca_url=", "*.prod.test,prod.test", "acme.agree_tos=");
        PlanCase.assertTranslated(plan);
    }

    @Test
    void isRefusedWhileAMemberIsOffline() {
        assertThat(plan(REQUEST, incus().extension("acme").silent("m2")).obstacles())
                .map(Remark::headline)
                .contains(Phrase.of("certificate.stop.online"));
    }

    @Test
    void isRefusedOnAServerWithoutAcme() {
        assertThat(plan(REQUEST, Scene.of(Software.LXD_5_0, "m1")).obstacles())
                .contains(Remark.danger("certificate.acme.stop.unsupported"));
    }

    @ParameterizedTest
    @CsvSource({
        "'', ann@prod.test, '', domain",
        "192.0.2.1, ann@prod.test, '', domain",
        "https://prod.test, ann@prod.test, '', domain",
        "prod.test, ann, '', email",
        "prod.test, ann@prod.test, http://ca.test, directory"
    })
    void namesTheWrongField(String domain, String email, String directory, String field) {
        var request = new AcmeRequest(domain, email, directory, Optional.empty());

        assertThat(plan(request, incus().extension("acme")).obstacles())
                .map(Remark::headline)
                .containsExactly(Phrase.of("certificate.acme.stop." + field));
    }

    @Test
    void stopsTrustingTheAuthorityIfTheServerRefuses() throws Exception {
        var plan = plan(REQUEST, incus().extension("acme"));
        try (var server = Script.start().refuses("/1.0", 400, "no");
                var client = server.client()) {
            var runner = new PlanRunner(client, () -> ConnectionMark.NONE);

            assertThatThrownBy(() -> runner.runOrThrow(plan, Consent.to(plan)))
                    .isInstanceOf(ClientException.class);
        }
        assertThat(trusted)
                .containsExactly(new Authority(Optional.empty(), "prod.test"), Authority.SYSTEM);
    }

    private PlannedChange plan(AcmeRequest request, Scene scene) {
        var client =
                new AcmeChange.Client(
                        Optional.empty(), Authority.SYSTEM, (_, issuer) -> trusted.add(issuer));
        return Planner.plan(
                request, request.facts(PlanFacts.of(SamplePlans.image(scene), ""), client));
    }
}
