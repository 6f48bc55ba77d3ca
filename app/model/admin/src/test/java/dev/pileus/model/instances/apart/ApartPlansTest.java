package dev.pileus.model.instances.apart;

import static dev.pileus.model.settings.placement.ScriptedScene.ENGLISH;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSource;
import dev.pileus.api.Json;
import dev.pileus.api.NewInstance;
import dev.pileus.api.Profile;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.cluster.state.PlacementGroups;
import dev.pileus.model.forecast.FailureImpact;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.placement.ScriptletSetup;
import dev.pileus.model.forecast.status.WhatIf;
import dev.pileus.model.instances.InstanceCreation;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.instances.copies.SnapshotCopy;
import dev.pileus.model.instances.forms.InstanceKeysPlan;
import dev.pileus.model.settings.placement.ScriptletExample;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ApartPlansTest {
    private static final Map<String, String> DB = Map.of(ApartRules.KEY, "db");
    private static final String BESIDE_A =
            "a, new would share the member m1, although the rule “db” keeps them apart.";
    private static final String MAYBE_BESIDE_A =
            "The server chooses the member, so a, new may share the member m1, although the rule"
                    + " “db” keeps them apart.";

    /// Left to itself, the server would choose m1.
    private final Scene scene =
            Scene.of(Software.PILEUS, "m1", "m2", "m3")
                    .profile("default")
                    .add(db("a", "m1"))
                    .running("m2", "x", "y")
                    .running("m3", "u", "v", "w");

    @Test
    void aLaunchTargetsTheLightestMemberWithoutAReplica() {
        assertThat(target(launch("", DB))).isEqualTo("m2");
        assertThat(target(launch("", Map.of()))).isEmpty();
    }

    @Test
    void aLaunchPrefersAnotherFailureDomain() {
        scene.member("m3", "failure_domain", "b");

        assertThat(target(launch("", DB))).isEqualTo("m3");
        assertThat(said(launch("m2", DB).cautions())).contains("the failure domain default");
    }

    @Test
    void aLaunchReadsTheRuleFromAProfile() {
        var request = create(InstanceSource.image("any"), "", Map.of());

        assertThat(target(Planner.plan(request, PlanFacts.of(withProfile(), "")))).isEqualTo("m2");
    }

    @Test
    void aCopyFromAnotherProjectHasTheKeyOfItsOriginalAndNotOfANamesake() {
        scene.add(db("x", "m3").in("other")).add(Guest.running("a").on("m3").in("other"));

        var replica = plan(create(InstanceSource.copy("x", "other"), "m1", Map.of()));
        var plain = plan(create(InstanceSource.copy("a", "other"), "m1", Map.of()));

        assertThat(said(replica.cautions())).isEqualTo(BESIDE_A);
        assertThat(plain.cautions()).isEmpty();
    }

    @Test
    void aLaunchSkipsIneligibleMembersAndWarnsIfNoneKeepsTheRule() {
        scene.scheduler("m2", "manual");
        assertThat(target(launch("", DB))).isEqualTo("m3");

        scene.silent("m3");
        assertThat(said(launch("", DB).cautions())).isEqualTo(BESIDE_A);
    }

    @Test
    void aChosenMemberStaysAndGetsACaution() {
        assertThat(said(launch("m1", DB).cautions())).isEqualTo(BESIDE_A);
        assertThat(target(launch("m3", DB))).isEqualTo("m3");
        assertThat(
                        create(InstanceSource.NONE, "m1", DB)
                                .creation(PlanFacts.of(scene.image(), ""))
                                .target())
                .isEqualTo("m1");
    }

    @Test
    void aScriptletKeepsTheLastWord() {
        scene.config(
                ScriptletSetup.KEY,
                "def instance_placement(request, candidate_members):\n    set_target('m1')\n");
        assertThat(said(launch("", DB).cautions())).isEqualTo(MAYBE_BESIDE_A);

        scene.config(ScriptletSetup.KEY, ScriptletExample.APART.source());
        assertThat(target(launch("", DB))).isEmpty();
    }

    @Test
    void groupsAreLeftToTheServerWithACaution() {
        var grouped = Map.of(ApartRules.KEY, "db", PlacementGroups.KEY, "g");

        assertThat(said(launch("@default", DB).cautions())).isEqualTo(MAYBE_BESIDE_A);
        assertThat(said(launch("", grouped).cautions())).isEqualTo(MAYBE_BESIDE_A);
    }

    @Test
    void aClientThatMayNotChooseMembersSendsNoTarget() {
        scene.restricted().project("default", Map.of("restricted", "true"));

        assertThat(said(launch("", DB).cautions())).isEqualTo(MAYBE_BESIDE_A);
    }

    @Test
    void unreadInstancesAreNoProof() {
        scene.unread(Part.INSTANCES, "timeout");

        assertThat(said(launch("", DB).cautions())).contains("not known whether new stays apart");
    }

    @Test
    void copiesInheritTheRule() {
        var copy = create(InstanceSource.copy("a", "default"), "", Map.of());
        var snapshot = new SnapshotCopy("snap0", "new", "m1", Map.of());

        assertThat(said(plan(copy).cautions())).isEqualTo(MAYBE_BESIDE_A);
        assertThat(said(snapshot.plan(key("a"), false, scene.image(), "").cautions()))
                .isEqualTo(BESIDE_A);
    }

    @Test
    void aMoveWarnsOfReplicasOnTheTargetAndOfThoseThatMoveAlong() {
        scene.add(db("b", "m2"));

        assertThat(said(move("m1", "b").cautions())).contains("a, b would share the member m1");
        assertThat(said(move("m3", "a", "b").cautions())).contains("would share the member m3");
        assertThat(said(move("m3", "b").cautions())).doesNotContain("share");
    }

    @Test
    void joiningSetsTheKeyAndSaysWhoSharesAMember() {
        var plan = keep(scene.image(), "db", "x", "y", "a");

        assertThat(plan.sheet(ENGLISH).commands().lines())
                .containsExactly(
                        "incus config set x user.pileus.apart=db",
                        "incus config set y user.pileus.apart=db");
        assertThat(said(plan.verdicts()))
                .isEqualTo(
                        "x, y share the member m2 now."
                                + " Nothing moves until you run Balance on the map.");
        assertThat(keep(scene.image(), "db", "u").verdicts())
                .extracting(Remark::tone)
                .containsExactly(Tone.OK);
    }

    @Test
    void theUndoRestoresOnlyWhatWasChanged() {
        var plan = keep(scene.image(), "web", "a", "x");
        var undo = plan.followUp(Set.of(plan.steps().getFirst())).orElseThrow();

        assertThat(said(plan.cautions())).isEqualTo("a leaves the rule “db”.");
        assertThat(((StepPlan) undo.change().apply(scene.image())).steps())
                .extracting(StepPlan.Step::command)
                .containsExactly("incus config set a user.pileus.apart=db");
    }

    @Test
    void badNamesAndMissingInstancesAreRefused() {
        assertThat(said(keep(scene.image(), "a b", "x").obstacles())).startsWith("Use up to 63");
        assertThat(said(keep(scene.image(), "db", "gone").obstacles())).startsWith("gone is gone");
    }

    @Test
    void projectsOfferAndGetTheirOwnRules() {
        scene.add(Guest.running("far").in("shop").with(ApartRules.KEY, "till"));
        var both = List.of(key("a"), new InstanceKey("shop", "far"));
        var plan = new ApartRequest(both, "db").draft(PlanFacts.of(scene.image(), ""));

        assertThat(ApartRequest.existing(scene.image(), List.of(key("x")))).containsExactly("db");
        assertThat(said(plan.cautions())).contains("never share a rule");
        assertThat(said(plan.verdicts())).doesNotContain("share");
    }

    @Test
    void leavingRemovesTheKeyButNotThatOfAProfile() {
        var json =
                Map.of(
                        "name",
                        "heir",
                        "project",
                        "default",
                        "profiles",
                        List.of("default"),
                        "expanded_config",
                        DB);
        var heir = Json.mapper().convertValue(json, Instance.class);
        var image = withProfile().withInstances(List.of(heir, db("a", "m1").instance()));

        assertThat(said(keep(image, "", "heir").obstacles())).contains("from the profile default");
        var both = keep(image, "", "a", "heir");
        assertThat(both.obstacles()).isEmpty();
        assertThat(said(both.cautions())).contains("heir gets the rule “db”");
        assertThat(both.sheet(ENGLISH).commands())
                .isEqualTo("incus config unset a user.pileus.apart");
    }

    @Test
    void aFailureNamesTheServiceThatStopsEntirely() {
        scene.add(Guest.stopped("cold").on("m3").with(ApartRules.KEY, "db"));
        assertThat(failure("m1").tone()).isEqualTo(Tone.DANGER);
        assertThat(ENGLISH.text(failure("m1").lines().getFirst()))
                .isEqualTo("The service db stops entirely: no replica runs elsewhere.");
        assertThat(failure("m3").tone()).isNotEqualTo(Tone.DANGER);

        scene.add(db("b", "m2"));
        assertThat(failure("m1").tone()).isNotEqualTo(Tone.DANGER);
        assertThat(ENGLISH.text(failure("m1", "m2").lines().getFirst()))
                .contains("The database stops", "The service db stops");

        scene.silent("m2");
        assertThat(ENGLISH.text(failure("m1").sentences())).contains("The service db stops");
    }

    private WhatIf failure(String... members) {
        var image = scene.image();
        return WhatIf.of(image, Set.of(members), FailureImpact.of(image, Set.of(members)));
    }

    private ClusterImage withProfile() {
        var json = Map.of("name", "default", "project", "default", "config", DB);
        return Scene.of(Software.PILEUS, "m1", "m2")
                .profile(Json.mapper().convertValue(json, Profile.class))
                .add(db("a", "m1"))
                .running("m2", "x", "y")
                .image();
    }

    private static InstanceKeysPlan keep(ClusterImage image, String rule, String... names) {
        return new ApartRequest(keys(names), rule).draft(PlanFacts.of(image, ""));
    }

    private PlannedChange move(String member, String... names) {
        return plan(new InstanceRequest.Move(keys(names), member));
    }

    private PlannedChange launch(String target, Map<String, String> config) {
        return plan(create(InstanceSource.image("any"), target, config));
    }

    private PlannedChange plan(PlanRequest request) {
        return Planner.plan(request, PlanFacts.of(scene.image(), ""));
    }

    private static InstanceRequest.Create create(
            InstanceSource source, String target, Map<String, String> config) {
        var wanted =
                new NewInstance(
                        "new", "", "", source, config, Map.of(), null, false, false, "", false);
        return new InstanceRequest.Create("default", wanted, target, true);
    }

    /// Fails if the plan has a caution.
    private static String target(PlannedChange plan) {
        assertThat(said(plan.cautions())).isEmpty();
        return ((InstanceCreation) plan).target();
    }

    private static String said(List<Remark> remarks) {
        return String.join(
                " ", remarks.stream().map(one -> ENGLISH.text(one.sentences())).toList());
    }

    private static List<InstanceKey> keys(String... names) {
        return Stream.of(names).map(ApartPlansTest::key).toList();
    }

    private static InstanceKey key(String name) {
        return new InstanceKey("default", name);
    }

    private static Guest db(String name, String member) {
        return Guest.running(name).on(member).with(ApartRules.KEY, "db");
    }
}
