package dev.pileus.model.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.MemberUpdate;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RoleEffectTest {
    private static final List<String> PLANE = List.of("control-plane");
    private static final List<String> CLIENT = List.of("database-client");

    /// The members a, b and c vote; d holds no copy.
    private static Scene cluster(Software software) {
        return Scene.of(software, "a", "b", "c", "d").member("d", "roles", List.of());
    }

    @Test
    void anUndoIsJudgedByTheClusterAsItIsThen() {
        var scene = cluster(Software.INCUS_NEWEST).member("d", "roles", CLIENT);
        var changes =
                MemberEdit.changesOf(
                        scene.image(),
                        List.of("d"),
                        old ->
                                new MemberUpdate(
                                        List.of(),
                                        old.failureDomain(),
                                        old.description(),
                                        old.config(),
                                        old.groups()));
        var edit = new MemberRequest.Edit(changes).draft(PlanFacts.of(scene.image(), ""));
        var undo = edit.followUp().orElseThrow().change();
        assertThat(changes.getFirst().isMadeIn(scene.image())).isFalse();

        var voting = scene.member("d", "roles", List.of("database"));
        assertThat(changes.getFirst().isMadeIn(voting.image())).isTrue();
        assertThat(undo.apply(voting.image()).cautions())
                .singleElement()
                .satisfies(caution -> assertThat(caution.tone()).isEqualTo(Tone.CAUTION));

        var alone =
                voting.member("a", "roles", CLIENT)
                        .member("b", "roles", CLIENT)
                        .member("c", "roles", CLIENT);
        assertThat(undo.apply(alone.image()).obstacles())
                .containsExactly(new Remark(Tone.DANGER, Phrase.of("members.roles.nobody")));
    }

    @Test
    void twoControlPlaneMembersChangeNothing() {
        assertThat(effect(cluster(Software.LXD_6_9), Map.of("a", PLANE, "d", PLANE))).isEmpty();
    }

    @Test
    void thirdControlPlaneMemberMovesTheDatabase() {
        assertThat(effect(cluster(Software.LXD_6_9), Map.of("a", PLANE, "b", PLANE, "d", PLANE)))
                .isEqualTo("CAUTION The database will move away from c.");
        assertThat(effect(cluster(Software.LXD_6_9), Map.of("a", PLANE, "b", PLANE, "c", PLANE)))
                .startsWith("CAUTION Afterwards, only");
    }

    @Test
    void controlPlaneEndsBelowThreeMembers() {
        var scene = cluster(Software.LXD_6_9);
        List.of("a", "b", "c")
                .forEach(name ->
                        scene.member(name, "roles", List.of("database-voter", "control-plane")));

        assertThat(effect(scene, Map.of("c", List.of("database-voter"))))
                .startsWith("CAUTION With fewer than three");
    }

    @Test
    void voterThatBecomesAClientLeavesTheDatabase() {
        assertThat(effect(cluster(Software.INCUS_NEWEST), Map.of("d", CLIENT))).isEmpty();
        assertThat(effect(cluster(Software.INCUS_NEWEST), Map.of("b", CLIENT)))
                .isEqualTo("CAUTION The database will move away from b.");
    }

    @Test
    void silentMemberIsNoReplacement() {
        var scene = cluster(Software.INCUS_NEWEST).status("Offline", "d");

        assertThat(effect(scene, Map.of("b", CLIENT)))
                .startsWith("DANGER")
                .contains("2 members that answer");
    }

    @Test
    void notAllMembersCanBeClients() {
        var image = cluster(Software.INCUS_NEWEST).image();

        assertThat(
                        new RoleEffect(
                                        image,
                                        Map.of("a", CLIENT, "b", CLIENT, "c", CLIENT, "d", CLIENT))
                                .isRefused())
                .isTrue();
        assertThat(new RoleEffect(image, Map.of("b", CLIENT, "c", CLIENT, "d", CLIENT)).isRefused())
                .isFalse();
    }

    @Test
    void offersARoleThatAMemberHoldsThoughItIsUnknown() {
        var image =
                cluster(Software.INCUS_6_0_4)
                        .member("b", "roles", List.of("database", "gateway"))
                        .image();

        assertThat(RoleEffect.offered(image, List.of("a")))
                .containsExactly("event-hub", "ovn-chassis");
        assertThat(RoleEffect.offered(image, List.of("b")))
                .containsExactly("event-hub", "ovn-chassis", "gateway");
    }

    private static String effect(Scene scene, Map<String, List<String>> wanted) {
        var messages = new Messages(Language.ENGLISH, Clock.systemUTC());
        return new RoleEffect(scene.image(), wanted)
                .effect()
                .map(remark -> remark.tone() + " " + messages.text(remark.headline()))
                .orElse("");
    }
}
