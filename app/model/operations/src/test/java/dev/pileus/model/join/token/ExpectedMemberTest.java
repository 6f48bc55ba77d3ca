package dev.pileus.model.join.token;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.api.Operation;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.members.tokens.ExpectedMember;
import dev.pileus.model.members.tokens.JoinPlacement;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Who is expected, and how far each is, as the cluster shows it.
class ExpectedMemberTest {
    private static final Instant ENDS = Instant.parse("2026-12-19T07:00:00Z");
    private static final JoinPlacement PLACEMENT =
            new JoinPlacement(
                    "m3", "rack-b", List.of("default", "gpu"), ENDS, List.of(), List.of());

    private final Scene scene =
            Scene.of(Software.INCUS_6_0_4, "m1", "m2")
                    .config(JoinPlacement.key("m3"), PLACEMENT.value());

    @Test
    void aTokenStandsWhereItsServerBelongs() {
        var expected = ExpectedMember.of(scene.operation(token("m3")).image()).getFirst();

        assertThat(expected.failureDomain()).isEqualTo("rack-b");
        assertThat(expected.groups()).containsExactly("default", "gpu");
        assertThat(expected.token().orElseThrow().expiresAt()).isEqualTo(ENDS);
    }

    @Test
    void aTokenOfTheStockClientStandsInTheUsualDomain() {
        assertThat(ExpectedMember.of(scene.operation(token("m7")).image()).getFirst())
                .extracting(ExpectedMember::name, ExpectedMember::failureDomain)
                .containsExactly("m7", "default");
    }

    @Test
    void aWishWithoutTokenCountsWhileAJoinIsUnderWay() {
        assertThat(ExpectedMember.of(scene.image())).isEmpty();

        var joining = ExpectedMember.of(scene.certificate("server", "m3").image());

        assertThat(joining).extracting(ExpectedMember::name).containsExactly("m3");
        assertThat(joining.getFirst().token()).isEmpty();
    }

    @Test
    void anOlderCertificateUnderItsNameIsNoJoin() {
        scene.certificate("server", "m3");
        var older = scene.image().certificates().getLast().fingerprint();
        var again =
                new JoinPlacement(
                        "m3", "rack-b", List.of("default"), ENDS, List.of(older), List.of());
        scene.config(JoinPlacement.key("m3"), again.value());

        assertThat(JoinPlacement.in(scene.image().server())).containsExactly(again);
        assertThat(JoinStep.reached(scene.image(), again)).containsExactly(JoinStep.INVITED);
        assertThat(ExpectedMember.of(scene.image())).isEmpty();
    }

    @Test
    void aMemberIsNotExpected() {
        var image = scene.certificate("server", "m3").member("m3", "status", "Online").image();

        assertThat(ExpectedMember.of(image)).isEmpty();
    }

    @Test
    void whatOthersKeepUnderTheKeyIsNoWish() {
        scene.config(JoinPlacement.key("m4"), "soon").config(JoinPlacement.key("m5"), "{}");

        assertThat(JoinPlacement.in(scene.image().server())).containsExactly(PLACEMENT);
    }

    @Test
    void aJoinGoesStepByStep() {
        assertThat(JoinStep.reached(scene.image(), PLACEMENT)).containsExactly(JoinStep.INVITED);
        scene.certificate("server", "m3");
        assertThat(JoinStep.reached(scene.image(), PLACEMENT)).endsWith(JoinStep.TRUSTED);
        scene.member("m3", "status", "Offline");
        assertThat(JoinStep.reached(scene.image(), PLACEMENT)).endsWith(JoinStep.ACCEPTED);
        scene.member("m3", "status", "Online");
        assertThat(JoinStep.reached(scene.image(), PLACEMENT)).endsWith(JoinStep.ONLINE);
        scene.member("m3", "failure_domain", "rack-b").groups("m3", "gpu", "default");
        assertThat(JoinStep.reached(scene.image(), PLACEMENT)).endsWith(JoinStep.DESCRIBED);
        scene.member("m3", "roles", List.of("database")).member("m3", "database", true);
        assertThat(JoinStep.reached(scene.image(), PLACEMENT)).containsExactly(JoinStep.values());
    }

    @Test
    void rolesAreBalancedWhenTheConfiguredStandBysAreTaken() {
        var four = Scene.of(Software.INCUS_6_0_4, "a", "b", "c", "m3");
        List.of("a", "b", "c").forEach(name -> four.member(name, "database", true));
        four.member("m3", "roles", List.of());
        assertThat(JoinStep.reached(four.image(), PLACEMENT)).doesNotContain(JoinStep.BALANCED);

        four.config("cluster.max_standby", "0");
        assertThat(JoinStep.reached(four.image(), PLACEMENT)).contains(JoinStep.BALANCED);
    }

    @Test
    void aTokenHasTheTimeOfItsOperation() {
        var token = ExpectedMember.of(scene.operation(token("m3")).image()).getFirst().token();

        assertThat(JoinStep.issuedAt(scene.image(), token.orElseThrow()))
                .contains(ENDS.minusSeconds(10_800));
    }

    private static Operation token(String member) {
        return Json.mapper()
                .convertValue(
                        Map.of(
                                "id",
                                "token-" + member,
                                "class",
                                "token",
                                "created_at",
                                ENDS.minusSeconds(10_800).toString(),
                                "status_code",
                                103,
                                "metadata",
                                Map.of(
                                        "serverName",
                                        member,
                                        "secret",
                                        "s",
                                        "fingerprint",
                                        "f",
                                        "addresses",
                                        List.of("10.0.0.1:8443"),
                                        "expiresAt",
                                        ENDS.toString())),
                        Operation.class);
    }
}
