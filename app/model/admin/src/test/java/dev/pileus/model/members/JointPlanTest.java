package dev.pileus.model.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanSheet.Row;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.cluster.work.WorkClaim;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.placement.ScriptletSetup;
import dev.pileus.model.forecast.start.Hazard;
import dev.pileus.model.forecast.start.StartRisk;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Remark;
import java.time.Clock;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class JointPlanTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());
    private static final List<String> BOTH = List.of("m1", "m2");

    private final Scene scene = cluster(Software.INCUS_NEWEST);

    @Test
    void sendsNoInstanceToAMemberOfThePlanAndCountsAllArrivals() {
        scene.running("m1", "a", "b").running("m2", "c").running("m3", "x", "y");
        scene.running("m4", "u", "v", "w");

        var sheet = evacuation().sheet(ENGLISH);

        assertThat(sheet.title()).isEqualTo("Evacuate m1, m2");
        assertThat(sheet.subtitle()).startsWith("3 instances will leave m1, m2");
        assertThat(routes(evacuation())).containsExactly("a m1 m3", "b m1 m3", "c m2 m4");
        assertThat(sheet.after())
                .isEqualTo("After: 0 on m1 (−2) · 0 on m2 (−1) · 4 on m3 (+2) · 4 on m4 (+1)");
        assertThat(sheet.commands()).contains("incus move a --target m3");
        assertThat(evacuation().cautions()).isEmpty();
    }

    @Test
    void oneMemberKeepsItsOwnRequest() {
        assertThat(MemberRequest.evacuation(List.of("m1"), EvacuationMode.STOP, List.of()))
                .isEqualTo(new MemberRequest.Evacuate("m1", EvacuationMode.STOP));
        assertThat(MemberRequest.restore(List.of("m1"), RestoreMode.SKIP))
                .isEqualTo(new MemberRequest.Restore("m1", RestoreMode.SKIP, ""));
    }

    @Test
    void addsUpTheMemoryOnATarget() {
        scene.uses("m1", 81, 1).uses("m2", 81, 1).uses("m3", 1, 1).uses("m4", 1, 1);
        scene.add(large("a", "m1")).add(large("b", "m2")).running("m4", "u", "v", "w");
        assertThat(routes(evacuation())).containsExactly("a m1 m3", "b m2 m4");

        scene.scheduler("m4", "manual");
        assertThat(hazards()).containsExactly(Hazard.MEMORY);
    }

    @Test
    void addsUpTheRoomInAPool() {
        scene.pool("local", "dir").scheduler("m4", "manual");
        scene.uses("m1", 1, 600).uses("m2", 1, 600).uses("m3", 1, 1);
        scene.add(stored("a", "m1"));
        assertThat(hazards()).isEmpty();

        scene.add(stored("b", "m2"));
        assertThat(hazards()).containsExactly(Hazard.ROOM_ESTIMATED);
    }

    @Test
    void partsLocalVolumesOfTheSameName() {
        var url = "/1.0/storage-pools/p/volumes/custom/v?target=";
        scene.poolWith("p", "zfs", url + "m1", url + "m2").running("m4", "u", "v", "w");
        for (var member : BOTH) {
            var guest = Guest.running("on-" + member).on(member);
            scene.add(guest.device("v", "type=disk", "pool=p", "source=v", "path=/v"));
        }

        assertThat(routes(evacuation())).containsExactly("on-m1 m1 m3", "on-m2 m2 m4");
    }

    @Test
    void keepsReplicasApartAndAwaitsTheMovedOne() {
        scene.add(replica("db1", "m1")).add(replica("db2", "m2")).running("m4", "u", "v", "w");

        assertThat(routes(evacuation())).containsExactly("db1 m1 m3", "db2 m2 m4");
        assertThat(((JointPlan) evacuation()).parts())
                .map(JointPlan.Part::awaited)
                .containsExactly(List.of(), List.of(new InstanceKey("default", "db1")));
        assertThat(evacuation().cautions()).isEmpty();
    }

    @Test
    void warnsIfTheMembersTogetherStopEveryReplica() {
        scene.add(replica("db1", "m1")).add(replica("db2", "m2"));

        assertThat(text(plan(evacuating(EvacuationMode.STOP, "m1")).cautions()))
                .doesNotContain("interrupted");
        assertThat(text(plan(evacuating(EvacuationMode.STOP, "m1", "m2")).cautions()))
                .contains("The service db is interrupted");
    }

    @Test
    void judgesTheQuorumWithAllMembersAway() {
        assertThat(text(evacuation().verdicts()))
                .contains("if m1, m2 go down together afterwards, the database will stop")
                .contains("Leadership is on m1");
        assertThat(evacuation().effects(scene.image()))
                .map(effect -> ENGLISH.text(effect.cause().reason()))
                .containsExactly("If m1, m2 go down afterwards, the database will stop.");

        var withStandby = plan(evacuating(EvacuationMode.AUTOMATIC, "m3", "m4"));
        assertThat(text(withStandby.verdicts())).contains("go down together afterwards: 2 of 3");
        assertThat(withStandby.effects(scene.image())).isEmpty();
    }

    @Test
    void followsTheVotesThatNewerLxdHandsOver() {
        var request = evacuating(EvacuationMode.AUTOMATIC, "m1", "m2");

        var plan = Planner.plan(request, PlanFacts.of(cluster(Software.LXD_6_9).image(), ""));

        assertThat(plan.obstacles()).isEmpty();
        assertThat(text(plan.verdicts()))
                .contains("shrink to 2 of 2; if m1, m2 go down together afterwards: 2 of 2");
    }

    @Test
    void oneClaimCoversAllMembers() {
        scene.add(replica("db1", "m1")).running("m2", "web");

        assertThat(evacuation().claim())
                .contains(
                        new WorkClaim(
                                WorkClaim.Kind.EVACUATION,
                                BOTH,
                                List.of("m3", "m4"),
                                List.of("db1", "web"),
                                List.of("db")));
    }

    @Test
    void skipsAnEvacuatedMemberEvenIfItIsSwitchedOff() {
        scene.status("Evacuated", "m1").silent("m1").running("m2", "web");

        var plan = evacuation();

        assertThat(plan.obstacles()).isEmpty();
        assertThat(plan.claim().orElseThrow().members()).containsExactly("m2");
        assertThat(text(plan.sheet(ENGLISH).remarks()))
                .startsWith("m1 is evacuated already, and will be skipped.");
        assertThat(text(plan.verdicts())).contains("the database will stop");

        scene.status("Evacuated", "m2");
        assertThat(text(evacuation().obstacles())).contains("m2 is evacuated already.");
    }

    @Test
    void anOfflineMemberRefusesThePlanOnlyIfItIsPartOfIt() {
        scene.running("m1", "a").running("m2", "b").status("Offline", "m4");

        assertThat(routes(evacuation())).containsExactly("a m1 m3", "b m2 m3");
        assertThat(text(plan(evacuating(EvacuationMode.AUTOMATIC, "m1", "m4")).obstacles()))
                .startsWith("m4 does not answer.");
    }

    @Test
    void aMemberWhoseInstanceTheServerPlacesGoesLastAndASecondOneIsRefused() {
        scene.groups("m1", "rack").groups("m2", "rack").add(inRack("a", "m1"));
        assertThat(((JointPlan) evacuation()).members()).containsExactly("m2", "m1");
        assertThat(text(evacuation().cautions())).contains("a has nowhere to go");

        scene.add(inRack("b", "m2"));
        assertThat(text(evacuation().obstacles()))
                .startsWith("This plan cannot move b. The server would then choose, possibly m1");
        assertThat(plan(evacuating(EvacuationMode.STOP, "m1", "m2")).obstacles()).isEmpty();
    }

    @Test
    void aScriptletIsOfferedNoMemberOfThePlan() {
        scene.running("m1", "a").running("m2", "b");
        scene.config(
                ScriptletSetup.KEY,
                """
                def instance_placement(request, candidate_members):
                  set_target(sorted([member.server_name for member in candidate_members])[0])
                """);
        assertThat(plan(evacuating(EvacuationMode.AUTOMATIC, "m1")).sheet(ENGLISH).rows())
                .map(Row::place)
                .containsExactly("m2");

        assertThat(evacuation().obstacles()).isEmpty();
        assertThat(routes(evacuation())).containsExactly("a m1 m3", "b m2 m3");
    }

    @Test
    void restoresTheEvacuatedMembersWithTheirReplicasInTurn() {
        scene.status("Evacuated", "m1", "m2");
        scene.add(replica("db1", "m3").with(Instance.EVACUATE_ORIGIN, "m1"));
        scene.add(replica("db2", "m4").with(Instance.EVACUATE_ORIGIN, "m2"));

        var plan = plan(MemberRequest.restore(List.of("m1", "m2", "m3"), RestoreMode.EVERYTHING));

        assertThat(routes(plan)).containsExactly("db1 m3 m1", "db2 m4 m2");
        assertThat(((JointPlan) plan).parts().getLast().awaited())
                .containsExactly(new InstanceKey("default", "db1"));
        assertThat(plan.cautions()).isEmpty();
        assertThat(text(plan.sheet(ENGLISH).remarks())).contains("m3 is not evacuated");
        assertThat(plan.claim().orElseThrow().members()).isEqualTo(BOTH);
    }

    private static Scene cluster(Software software) {
        return Scene.of(software, "m1", "m2", "m3", "m4");
    }

    private static Guest replica(String name, String member) {
        return Guest.running(name).on(member).with(ApartRules.KEY, "db");
    }

    private static Guest large(String name, String member) {
        return Guest.running(name).on(member).vm().with("limits.memory", "80GiB");
    }

    private static Guest stored(String name, String member) {
        return Guest.stopped(name).on(member).device("root", "type=disk", "path=/", "pool=local");
    }

    private static Guest inRack(String name, String member) {
        return Guest.running(name).on(member).with(Instance.CLUSTER_GROUP, "rack");
    }

    private static MemberRequest evacuating(EvacuationMode mode, String... members) {
        return MemberRequest.evacuation(List.of(members), mode, List.of());
    }

    private PlannedChange evacuation() {
        return plan(evacuating(EvacuationMode.AUTOMATIC, "m1", "m2"));
    }

    private PlannedChange plan(MemberRequest request) {
        return Planner.plan(request, PlanFacts.of(scene.image(), ""));
    }

    private List<Hazard> hazards() {
        return ((JointPlan) evacuation())
                .plans()
                .flatMap(plan -> plan.forecast().risks().stream())
                .map(StartRisk::hazard)
                .toList();
    }

    /// Returns each row's instance, source and target.
    private static List<String> routes(PlannedChange plan) {
        return plan.sheet(ENGLISH).rows().stream()
                .map(row -> String.join(" ", row.subject(), row.action(), row.place()))
                .toList();
    }

    private static String text(List<Remark> remarks) {
        return remarks.stream()
                .map(remark -> ENGLISH.text(remark.sentences()).strip())
                .collect(Collectors.joining(" "));
    }
}
