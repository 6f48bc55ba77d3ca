package dev.pileus.model.repair.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.change.PlanCase;
import dev.pileus.model.change.Sources;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.Script;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.planfile.ReleasedPlans;
import dev.pileus.model.repair.evidence.PortReading.State;
import dev.pileus.model.repair.wayout.WayOut;
import dev.pileus.model.text.Remark;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The repair of an expired cluster certificate, which ACME would overwrite.
class CertificateRepairTest {
    private static final String ACME =
            """
            {"auth": "trusted",
             "config": {"acme.domain": "prod.test", "acme.email": "ann@prod.test", "acme.agree_tos": "true"}}
            """;

    @TempDir Path folder;

    @Test
    void saysThatItSwitchesAcmeOffAndDoesSoLast() throws Exception {
        var plan = plan();

        PlanCase.assertTranslated(plan);
        assertThat(plan.cautions()).map(Remark::headline).contains(plan.text("acme"));
        assertThat(lastStep(plan, Script.start().answers("/1.0", ACME)))
                .last()
                .asString()
                .contains("PATCH", "\"acme.agree_tos\":\"\"");
    }

    @Test
    void writesNothingIfAcmeIsOffOrTheClusterDoesNotAnswer() throws Exception {
        var plan = plan();

        assertThat(lastStep(plan, Script.start().answers("/1.0", ACME.replace("true", "false"))))
                .isNotEmpty()
                .allMatch(request -> request.startsWith("GET"));
        assertThat(lastStep(plan, Script.start().refuses("/1.0", 500, "no leader")))
                .isNotEmpty()
                .allMatch(request -> request.startsWith("GET"));
    }

    private static List<String> lastStep(StepPlan plan, Script server) {
        try (server;
                var client = server.client()) {
            plan.steps().getLast().task().run(StepContext.detached(client));
            return server.requests();
        }
    }

    private StepPlan plan() throws Exception {
        var scene = new OutageScene();
        scene.hasLeader = false;
        for (var member : List.of(scene.m1, scene.m2, scene.m3)) {
            member.port(State.ANSWERS).running().certificate = OutageScene.EXPIRED;
        }
        try (var connection = ReleasedPlans.unanswered(folder)) {
            var sources =
                    new Sources(
                            connection,
                            "",
                            ConnectionBook.in(folder),
                            ReleasedPlans.connector(),
                            Clock.systemUTC());
            return new WayOut(WayOut.Kind.CERTIFICATE, List.of("m1", "m2", "m3"), true)
                    .plan(DiagnosisService.of(sources), scene.diagnosis());
        }
    }
}
