package dev.pileus.model.planfile;

import static dev.pileus.model.settings.placement.ScriptedScene.script;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.members.MemberRequest;
import dev.pileus.model.planfile.SavedPlan.Consequence;
import dev.pileus.model.settings.placement.ScriptedScene;
import dev.pileus.model.settings.placement.ScriptletExample;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Saved evacuations under a placement scriptlet.
class ScriptedConsequencesTest {
    @Test
    void stillApplyWhenAnotherMemberHasTheMostFreeMemory() {
        var saved = consequences(ScriptletExample.MEMORY.source(), "m1", "m2", "m3");
        var later = consequences(ScriptletExample.MEMORY.source(), "m1", "m3", "m2");

        assertThat(saved.getFirst().text()).contains("probably m3");
        assertThat(later.getFirst().text()).contains("probably m2");
        assertThat(Consequences.missing(saved, later)).isEmpty();
        assertThat(Consequences.missing(later, saved)).isEmpty();
    }

    @Test
    void differOnlyIfAnEditedScriptletChoosesAnotherMember() {
        var saved = consequences(script("set_target('m3')"), "m1", "m2", "m3");
        var moved = consequences(script("pass", "set_target('m3')"), "m1", "m2", "m3");
        var other = consequences(script("set_target('m2')"), "m1", "m2", "m3");

        assertThat(Consequences.missing(saved, moved)).isEmpty();
        assertThat(Consequences.missing(saved, other)).containsExactly(saved.getFirst());
    }

    private static List<Consequence> consequences(String scriptlet, String... members) {
        var scene = Scene.of(Software.INCUS_NEWEST, members).running("m1", "a");
        return Consequences.of(
                new MemberRequest.Evacuate("m1", EvacuationMode.AUTOMATIC),
                PlanFacts.of(ScriptedScene.image(scene, scriptlet), ""),
                ScriptedScene.ENGLISH);
    }
}
