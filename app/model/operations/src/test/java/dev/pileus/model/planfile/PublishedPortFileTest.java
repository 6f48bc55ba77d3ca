package dev.pileus.model.planfile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.change.PlanCase;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.networks.JsonFields;
import dev.pileus.model.networks.PortFixture;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

class PublishedPortFileTest extends PortFixture {
    @Test
    void keepsUnknownFieldsThroughASavedPlan(@TempDir Path folder) throws Exception {
        var stored = (ObjectNode) answers.path("networks/ovn0/forwards").path(0);
        stored.put("later", 1).withObject("/ports/0").put("weight", 3);
        answers.set("networks/ovn0/forwards/192.0.2.130", stored);
        try (var script = script();
                var client = script.client()) {
            var image = image(client);
            var file = folder.resolve("plan.yaml");
            var request = KIND.publish(client, FORWARD, JsonFields.parse(WEB + " listen_port=9"));
            PlanFormat.save(
                    SavedPlan.of(
                            request,
                            PlanFacts.of(image, ""),
                            new PlannedCluster("test", "", "ab".repeat(32), image.memberNames()),
                            PlanCase.ENGLISH),
                    file);
            var opened = PlanFormat.open(file).request();
            assertThat(opened).isEqualTo(request);
            ((StepPlan) Planner.plan(opened, PlanFacts.of(image, "")))
                    .steps()
                    .getFirst()
                    .task()
                    .run(StepContext.detached(client));
            assertThat(script.requests().getLast())
                    .startsWith("PUT")
                    .contains("\"later\":1", "\"weight\":3", "\"listen_port\":\"9\"");
        }
    }
}
