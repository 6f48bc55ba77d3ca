package dev.pileus.model.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.definitions.DefinitionChange;
import dev.pileus.model.definitions.DefinitionRequest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AbsentMembersTest {
    private static final PlanRequest DELETE =
            new DefinitionChange.Delete(List.of(new Entity.Network("default", "br0")));
    private static final PlanRequest DEFINE =
            new DefinitionChange.Define(
                    new DefinitionRequest(
                            DefinitionRequest.Kind.POOL,
                            "",
                            "p",
                            "dir",
                            "",
                            Map.of(),
                            Map.of(),
                            false,
                            List.of()));

    private static Scene scene(Software software) {
        return Scene.of(software, "m1", "m2", "m3")
                .network("br0", "bridge")
                .profile("web")
                .status("Evacuated", "m3");
    }

    private static List<String> obstacles(PlanRequest request, Scene scene) {
        return Planner.plan(request, PlanFacts.of(scene.image(), "")).obstacles().stream()
                .map(Remark::headline)
                .map(text -> ((Phrase.Keyed) text).key())
                .toList();
    }

    @Test
    void aNetworkIsNotDeletedWhileAMemberIsDown() {
        var scene = scene(Software.INCUS_NEWEST);
        assertThat(obstacles(DELETE, scene)).isEmpty();
        assertThat(obstacles(DELETE, scene.silent("m3"))).containsExactly("members.absent");
        var profile = new DefinitionChange.Delete(List.of(new Entity.Profile("default", "web")));
        assertThat(obstacles(profile, scene)).isEmpty();
        assertThat(obstacles(DELETE, scene(Software.PILEUS).silent("m3"))).isEmpty();
    }

    @Test
    void aPoolIsNotCreatedWhileAStatusHidesAnOutage() {
        var scene = scene(Software.INCUS_NEWEST);
        assertThat(obstacles(DEFINE, scene.justSilent("m3"))).containsExactly("members.absent");
        assertThat(obstacles(DEFINE, scene.silent("m3"))).isEmpty();
    }
}
