package dev.pileus.model.cluster.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.state.ApartRules.Break;
import dev.pileus.model.cluster.state.ApartRules.Cost;
import dev.pileus.model.cluster.state.ApartRules.Rule;
import dev.pileus.model.cluster.state.ApartRules.Scope;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ApartRulesTest {
    private final Scene scene = Scene.of(Software.LXD_6_9, "m1", "m2", "m3", "m4");

    @Test
    void replicasOnOneMemberBreakTheRuleAlsoWhenStopped() {
        scene.add(db("a", "m1")).add(Guest.stopped("b").with(ApartRules.KEY, "db"));

        assertThat(breaks())
                .extracting(Break::scope, Break::place, Break::avoidable)
                .containsExactly(tuple(Scope.MEMBER, "m1", true));
    }

    @Test
    void projectsNeverShareARule() {
        scene.add(db("a", "m1")).add(db("b", "m1").in("other")).running("m1", "c", "d");

        assertThat(breaks()).isEmpty();
    }

    @Test
    void aBreakIsUnavoidableWithoutAnEmptierAvailableMember() {
        scene.add(db("a", "m1")).add(db("b", "m1")).add(db("c", "m2"));
        scene.status("Evacuated", "m3").silent("m4");

        assertThat(breaks()).extracting(Break::avoidable).containsExactly(false);
    }

    @Test
    void aDomainIsABreakOnlyWhileAMoveWouldSpreadTheReplicas() {
        racks().add(db("a", "m1")).add(db("b", "m2"));
        assertThat(breaks())
                .extracting(Break::scope, Break::place)
                .containsExactly(tuple(Scope.DOMAIN, "default"));

        scene.add(db("c", "m3"));
        assertThat(breaks()).isEmpty();
    }

    @Test
    void costCountsTheMemberBeforeTheDomainAndNeverTheInstanceItself() {
        var rules = ApartRules.of(racks().add(db("a", "m1")).add(db("b", "m3")).image());
        var moved = db("b", "m3").instance();

        assertThat(rules.cost(moved, "m1", Instance::location)).isEqualTo(new Cost(1, 1));
        assertThat(rules.cost(moved, "m2", Instance::location)).isEqualTo(new Cost(0, 1));
        assertThat(rules.cost(moved, "m3", Instance::location)).isEqualTo(Cost.NONE);
        assertThat(rules.cost(moved, "m1", _ -> "m4")).isEqualTo(Cost.NONE);
        assertThat(new Cost(0, 5)).isLessThan(new Cost(1, 1));
    }

    @Test
    void onlyASpreadingGroupOfLxdIsARule() {
        scene.add(Guest.running("a").with(PlacementGroups.KEY, "spread"))
                .add(Guest.running("b").with(PlacementGroups.KEY, "compact"));
        var groups =
                Map.of(
                        new PlacementGroups.Name("default", "spread"),
                        new PlacementGroups.Rule(true, false),
                        new PlacementGroups.Name("default", "compact"),
                        new PlacementGroups.Rule(false, false));
        var image =
                scene.image().withObservation(new PlacementGroups(Instant.EPOCH, Set.of(), groups));

        assertThat(ApartRules.of(image).replicas())
                .containsOnlyKeys(new Rule("default", "spread", true));
    }

    private Scene racks() {
        return scene.member("m3", "failure_domain", "b").member("m4", "failure_domain", "b");
    }

    private List<Break> breaks() {
        return ApartRules.of(scene.image()).breaks();
    }

    private static Guest db(String name, String member) {
        return Guest.running(name).on(member).with(ApartRules.KEY, "db");
    }
}
