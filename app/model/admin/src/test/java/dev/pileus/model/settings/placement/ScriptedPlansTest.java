package dev.pileus.model.settings.placement;

import static dev.pileus.model.settings.placement.ScriptedScene.ENGLISH;
import static dev.pileus.model.settings.placement.ScriptedScene.image;
import static dev.pileus.model.settings.placement.ScriptedScene.script;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.api.NewInstance;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.Destination.MovesTo;
import dev.pileus.model.forecast.Destination.NotReached;
import dev.pileus.model.forecast.Destination.OneOf;
import dev.pileus.model.forecast.Destination.Probably;
import dev.pileus.model.forecast.Destination.ScriptletFails;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.UserImpact;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.maintenance.Ground;
import dev.pileus.model.forecast.maintenance.InstanceForecast;
import dev.pileus.model.forecast.maintenance.MemberVerdict;
import dev.pileus.model.forecast.placement.ScriptletSetup;
import dev.pileus.model.forecast.placement.SinglePlacement;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.members.MemberRequest;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Plans under a saved placement scriptlet.
class ScriptedPlansTest {
    private static final Destination UNKNOWN = Destination.unknownScripted();
    private static final String FIRST = script("set_target(candidate_members[0].server_name)");
    private static final String BY_COUNT =
            script(
                    "names = sorted([m.server_name for m in candidate_members])",
                    "set_target(min(names, key = lambda n: get_instances_count(location = n)))");
    private static final String REFUSES_B =
            script("if request.name == 'b':", "    fail('not b')", "set_target('m3')");

    @Test
    void namesTheTargetAndTheLineThatChoseIt() {
        var image = image(three(Software.INCUS_NEWEST), script("pass", "set_target('m3')"));

        assertThat(targets(image)).containsOnly(new MovesTo("m3"));
        assertThat(plan(image).cautions()).isEmpty();
        assertThat(plan(image).risks()).isEmpty();
        assertThat(plan(image).arrivals()).containsExactly(Map.entry("m3", 3));
        assertThat(sheet(image).rows().getFirst().toString())
                .contains("line 3: set_target(\"m3\")");
    }

    @ParameterizedTest
    @EnumSource(names = {"INCUS_6_0_0", "INCUS_6_0_4", "INCUS_NEWEST", "PILEUS"})
    void countsEachMoveBeforeTheNext(Software software) {
        assertThat(targets(image(three(software), BY_COUNT)))
                .containsExactly(new MovesTo("m2"), new MovesTo("m3"), new MovesTo("m2"));
    }

    @Test
    void showsMovedInstancesAtTheirTargetsAndWithoutStatus() {
        var source =
                script(
                        "if request.name == 'c':",
                        "    fail([(i.name, i.location, i.status, i.config.get('volatile.evacuate.origin')) for i in get_instances()],",
                        "         len(get_instances('default', 'm1')), [m.server_name for m in get_cluster_members()])",
                        "set_target('m2')");

        assertThat(cautions(image(three(Software.PILEUS), source)))
                .contains(
                        "[(\"a\", \"m2\", \"\", \"m1\"), (\"b\", \"m2\", \"\", \"m1\"), (\"c\", \"m1\", \"\", None)] 1 [\"m3\", \"m2\"]");
    }

    @Test
    void listsEveryTargetThatTheSpeedOfEarlierMovesAllows() {
        var scene = three(Software.INCUS_NEWEST).running("m3", "x");

        assertThat(targets(image(scene, FIRST)).subList(0, 2))
                .containsExactly(new MovesTo("m2"), new OneOf(List.of("m3", "m2")));
    }

    @Test
    void ourEngineCountsNoMoveTwice() {
        assertThat(targets(image(three(Software.PILEUS).running("m3", "x"), FIRST)))
                .containsExactly(new MovesTo("m2"), new MovesTo("m2"), new MovesTo("m3"));
    }

    @Test
    void oldServersOfferCandidatesUnsortedButFallBackToTheLightest() {
        var scene =
                Scene.of(Software.INCUS_6_0_0, "m1", "m2", "m3")
                        .running("m1", "a")
                        .running("m2", "x");

        assertThat(targets(image(scene, FIRST))).containsExactly(new MovesTo("m2"));
        assertThat(targets(image(scene, script("pass")))).containsExactly(new MovesTo("m3"));
    }

    @Test
    void saysProbablyWhenFiguresThatChangeDecide() {
        var image = image(three(Software.PILEUS), ScriptletExample.MEMORY.source());

        assertThat(targets(image)).containsOnly(new Probably("m3"));
        assertThat(cautions(image))
                .contains("not certain where the scriptlet will send a, b, c", "free memory");
    }

    @Test
    void isCertainWhenOnlyHardwareDecides() {
        var source =
                script(
                        "for m in candidate_members:",
                        "    cards = get_cluster_member_resources(m.server_name).gpu.cards",
                        "    if cards and cards[0].vendor == 'Acme' and get_cluster_member_state(m.server_name).sysinfo.total_ram:",
                        "        set_target(m.server_name)");

        assertThat(targets(image(three(Software.INCUS_NEWEST), source)))
                .containsOnly(new MovesTo("m3"));
    }

    @Test
    void doubtsWhatFollowsFromAnUncertainMove() {
        var source =
                script(
                        "if request.name == 'a' and get_cluster_member_state('m3').sysinfo.free_ram:",
                        "    set_target('m3')",
                        "elif request.name == 'c':",
                        "    set_target('m3')");

        assertThat(targets(image(three(Software.PILEUS), source)))
                .containsExactly(new Probably("m3"), new Probably("m2"), new MovesTo("m3"));
    }

    @Test
    void promisesNoTargetThatDependsOnParallelMoves() {
        var counting = image(three(Software.INCUS_NEWEST), BY_COUNT, 64);
        var fixed = image(three(Software.INCUS_NEWEST), script("set_target('m3')"), 64);

        assertThat(targets(counting)).noneMatch(MovesTo.class::isInstance);
        assertThat(cautions(counting)).contains("several at once");
        assertThat(targets(fixed)).containsOnly(new MovesTo("m3"));
    }

    @Test
    void predictsNothingFromTiesAmongManyCandidates() {
        var scene = Scene.of(Software.INCUS_NEWEST, names(14)).running("m1", "a");

        assertThat(targets(image(scene, FIRST))).containsExactly(UNKNOWN);
        assertThat(cautions(image(scene, FIRST))).contains("more than 12 candidates");
        assertThat(targets(image(scene, BY_COUNT))).containsExactly(new MovesTo("m10"));
    }

    @Test
    void predictsNothingFromDataThatWasNotRead() {
        var silent =
                image(
                        three(Software.INCUS_NEWEST).justSilent("m3"),
                        ScriptletExample.MEMORY.source());
        var unread =
                image(
                        three(Software.PILEUS).unread(UnreadPart.Part.PROJECTS, "x"),
                        script("get_project('p')"));

        assertThat(targets(silent)).containsOnly(UNKNOWN);
        assertThat(impacts(silent)).containsOnly(UserImpact.NOT_PREDICTABLE);
        assertThat(cautions(silent)).contains("has not reported them");
        assertThat(cautions(unread)).contains("could not read all of them");
    }

    @Test
    void incus7MovesTheOthersAfterTheScriptletHasFailed() {
        var image = image(three(Software.INCUS_NEWEST), REFUSES_B);

        assertThat(targets(image))
                .containsExactly(new MovesTo("m3"), new ScriptletFails(), new MovesTo("m3"));
        assertThat(cautions(image))
                .contains("will still handle the other", "until you start them: b.");
    }

    @Test
    void incus6StopsTheOthersAfterTheScriptletHasFailed() {
        var image = image(three(Software.INCUS_6_0_4), REFUSES_B);

        assertThat(targets(image))
                .containsExactly(new MovesTo("m3"), new ScriptletFails(), new NotReached());
        assertThat(cautions(image))
                .contains("will fail for b (line 3: fail: not b)", "until you start them: b, c");
        assertThat(MemberVerdict.of(image, "m1").answer()).isEqualTo(MemberVerdict.Answer.NO);
    }

    @Test
    void ourEngineLeavesInstancesRunningWhenTheScriptletFails() {
        assertThat(impacts(image(three(Software.PILEUS), REFUSES_B)))
                .containsExactly(
                        UserImpact.RESTARTS, UserImpact.LEFT_RUNNING, UserImpact.LEFT_RUNNING);
    }

    @Test
    void aFailureForAStoppedInstanceMakesARebootUnsafeToo() {
        var scene =
                Scene.of(Software.PILEUS, "m1", "m2", "m3").running("m1", "a").stopped("m1", "b");

        assertThat(MemberVerdict.of(image(scene, REFUSES_B), "m1").instances().grounds())
                .contains(new Ground.EvacuationFails(List.of(new InstanceKey("default", "b"))));
    }

    @Test
    void warnsOfAFailureThatOnlyOneOrderOfCandidatesCauses() {
        var source =
                script(
                        "if request.name == 'b' and candidate_members[0].server_name == 'm2':",
                        "    fail('x')");
        var image = image(three(Software.INCUS_NEWEST).running("m3", "x"), source);

        assertThat(targets(image).get(1)).isEqualTo(UNKNOWN);
        assertThat(cautions(image)).contains("may fail for b");
    }

    @Test
    void onlyIncusAsksTheScriptletWithoutCandidates() {
        var incus =
                three(Software.INCUS_NEWEST).scheduler("m2", "manual").scheduler("m3", "manual");
        var ours = three(Software.PILEUS).scheduler("m2", "manual").scheduler("m3", "manual");

        assertThat(targets(image(incus, FIRST)).getFirst()).isEqualTo(new ScriptletFails());
        assertThat(targets(image(incus, script("pass"))))
                .allMatch(Destination.NoMemberFits.class::isInstance);
        assertThat(targets(image(ours, FIRST)))
                .allMatch(Destination.NoMemberFits.class::isInstance);
    }

    @Test
    void allowsForEveryOrderOfProjects() {
        var scene =
                Scene.of(Software.PILEUS, "m1", "m2", "m3")
                        .add(Guest.running("a").in("p"))
                        .add(Guest.running("b").in("q"));

        assertThat(targets(image(scene, BY_COUNT))).containsOnly(new OneOf(List.of("m2", "m3")));
        assertThat(targets(image(scene, REFUSES_B))).containsExactly(UNKNOWN, new ScriptletFails());
    }

    @Test
    void givesUpOnAnEndlessScriptlet() {
        var image =
                image(three(Software.INCUS_NEWEST), script("for i in range(1 << 60):", "    pass"));

        assertThat(targets(image)).containsOnly(UNKNOWN);
        assertThat(cautions(image)).contains("five seconds");
    }

    @Test
    void reusesAForecastUntilSomethingThatItRestsOnChanges() {
        var first = byServer(image(three(Software.PILEUS), BY_COUNT)).instances().getFirst();

        assertThat(byServer(image(three(Software.PILEUS), BY_COUNT)).instances().getFirst())
                .isSameAs(first);
        assertThat(targets(image(three(Software.PILEUS).running("m2", "x"), BY_COUNT)).getFirst())
                .isEqualTo(new MovesTo("m3"));
    }

    @Test
    void predictsForAThousandMembersWithinTheAllowance() {
        var names = names(1_000);
        var scene = Scene.of(Software.INCUS_NEWEST, names);
        IntStream.range(0, 20_000).forEach(i -> scene.running(names[i % names.length], "i" + i));
        var named =
                script(
                        "set_target([m.server_name for m in candidate_members if m.server_name == 'm7'][0])");
        var free =
                script(
                        "set_target(max(candidate_members, key = lambda m: get_cluster_member_state(m.server_name).sysinfo.free_ram).server_name)");

        assertThat(targets(image(scene, script("set_target('m7')"))))
                .hasSize(20)
                .containsOnly(new MovesTo("m7"));
        assertThat(targets(image(scene, named))).containsOnly(new MovesTo("m7"));
        assertThat(targets(image(scene, FIRST))).containsOnly(UNKNOWN);
        assertThat(targets(image(scene, script("pass")))).containsOnly(UNKNOWN);
        assertThat(targets(image(scene, free))).containsOnly(new Probably("m1000"));
        assertThat(cautions(image(scene, free))).contains("the server may stop it");
    }

    @Test
    void placesANewInstanceWithItsProfilesApplied() {
        var image =
                image(
                        three(Software.INCUS_NEWEST),
                        script(
                                "if (request.reason, request.config['user.tier']) == ('new', 'gold'):",
                                "    set_target('m1')"));
        var placement = new SinglePlacement(image, ScriptletSetup.saved(image));
        var instance = Json.mapper().readValue("{\"name\":\"n\"}", NewInstance.class);

        assertThat(
                        ENGLISH.text(
                                CreationTexts.of(placement.ofNew("default", instance, "", ""))
                                        .sentences()))
                .isEqualTo("Will be created on m1. (Scriptlet, line 3: set_target(\"m1\"))");
        assertThat(
                        ENGLISH.text(
                                CreationTexts.of(placement.ofNew("default", instance, "m2", ""))
                                        .sentences()))
                .contains("will refuse this instance (line 3: Invalid member name: m1)");
    }

    @Test
    void warnsOfAMoveThatTheScriptletRefuses() {
        var image = image(three(Software.INCUS_NEWEST), REFUSES_B);

        assertThat(move(image, "a").cautions()).isEmpty();
        assertThat(move(image, "b").cautions())
                .extracting(remark -> ENGLISH.text(remark.headline()))
                .containsExactly("The placement scriptlet will fail for b (line 3: fail: not b).");
    }

    private static PlannedChange move(ClusterImage image, String name) {
        return Planner.plan(
                new InstanceRequest.Move(List.of(new InstanceKey("default", name)), "m3"),
                PlanFacts.of(image, ""));
    }

    private static Scene three(Software software) {
        return Scene.of(software, "m1", "m2", "m3").running("m1", "a", "b", "c");
    }

    private static String[] names(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(i -> "m" + i).toArray(String[]::new);
    }

    private static EvacuationForecast plan(ClusterImage image) {
        return EvacuationForecast.of(image, "m1", EvacuationMode.AUTOMATIC);
    }

    private static List<Destination> targets(ClusterImage image) {
        return byServer(image).instances().stream().map(InstanceForecast::destination).toList();
    }

    private static EvacuationForecast byServer(ClusterImage image) {
        return EvacuationForecast.under(image, "m1", ScriptletSetup.saved(image));
    }

    private static List<UserImpact> impacts(ClusterImage image) {
        return plan(image).instances().stream().map(InstanceForecast::meanwhile).toList();
    }

    private static PlannedChange change(ClusterImage image) {
        return Planner.plan(
                new MemberRequest.Evacuate("m1", EvacuationMode.AUTOMATIC),
                PlanFacts.of(image, ""));
    }

    private static PlanSheet sheet(ClusterImage image) {
        return change(image).sheet(ENGLISH);
    }

    private static String cautions(ClusterImage image) {
        return change(image).cautions().stream()
                .map(remark -> ENGLISH.text(remark.sentences()))
                .collect(Collectors.joining("\n"));
    }
}
