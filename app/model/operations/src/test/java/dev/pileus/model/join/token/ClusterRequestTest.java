package dev.pileus.model.join.token;

import static dev.pileus.model.change.PlanCase.planning;
import static dev.pileus.model.change.SampleImages.incus;
import static dev.pileus.model.change.SampleImages.lxd;

import dev.pileus.model.change.PlanCase;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.members.tokens.RevokeTokenRequest;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ClusterRequestTest {
    private static final ClusterImage ALONE = Scene.of(Software.INCUS_NEWEST).standalone().image();

    static Stream<PlanCase> plans() {
        return Stream.of(
                planning(
                                new FormationRequest(
                                        new NewCluster("m1", "10.0.0.1:8443", "", "", "", "")),
                                ALONE)
                        .steps(
                                "10.0.0.1:8443 | listen on this address, and let trust tokens expire",
                                "m1 | become the first member")
                        .result(
                                "m1 is the first member of a cluster. It takes three members to survive a failure."),
                planning(
                                new FormationRequest(
                                        new NewCluster(
                                                "m1",
                                                "10.0.0.1:8443",
                                                "",
                                                "dir",
                                                "default",
                                                "br0")),
                                ALONE)
                        .steps(
                                "10.0.0.1:8443 | listen on this address, and let trust tokens expire",
                                "default | create the storage pool",
                                "br0 | create the network",
                                "default | add to this profile, for new instances",
                                "m1 | become the first member")
                        .result(
                                "m1 is the first member of a cluster. It takes three members to survive a failure."),
                planning(new RevokeTokenRequest("m4"), incus().image())
                        .steps("m4 | Revoke the token")
                        .commands("incus cluster revoke-token m4")
                        .result("The token for m4 is revoked."),
                planning(new RevokeTokenRequest("m4"), lxd().image())
                        .remote("eu")
                        .steps("m4 | Revoke the token")
                        .commands("lxc cluster revoke-token eu:m4")
                        .result("The token for m4 is revoked."));
    }

    @ParameterizedTest
    @MethodSource("plans")
    void showsWhatWillHappen(PlanCase row) {
        row.check();
    }
}
