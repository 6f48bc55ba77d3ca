package dev.pileus.model.rolling.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.api.Operation;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.hosts.HostAccess;
import dev.pileus.model.rolling.FakeConsole;
import dev.pileus.model.rolling.state.Gate;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.RollingRequest.Job;
import dev.pileus.model.rolling.state.RollingRequest.Pace;
import dev.pileus.testkit.Slow;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RollingPlanTest {
    private static final List<String> ALL = List.of("m1", "m2", "m3", "m4", "m5");

    private final Scene scene = Scene.of(Software.INCUS_NEWEST, ALL.toArray(String[]::new));

    private String obstacles(Job job, List<String> members) {
        return FakeConsole.texts(plan(job, members).obstacles());
    }

    private RollingPlan plan(Job job, List<String> members) {
        return RollingPlan.of(FakeConsole.request(job, members), scene.image());
    }

    @Test
    void refusesAnUpdateThatWouldLeaveTheClusterWaiting() {
        assertThat(obstacles(Job.UPDATE, ALL)).isEmpty();
        assertThat(obstacles(Job.UPDATE, ALL.subList(0, 4)))
                .contains("needs all members", "Missing: m5");

        scene.status("Evacuated", "m4").silent("m5");

        assertThat(obstacles(Job.UPDATE, ALL)).contains("Restore m4", "No answer: m5");
    }

    @Test
    void refusesAVoterThatTheQuorumNeedsButNotAStandBy() {
        scene.silent("m3");

        assertThat(obstacles(Job.REBOOT, List.of("m2"))).contains("only 1 of 3 voters");
        assertThat(obstacles(Job.REBOOT, List.of("m3"))).contains("m3 does not answer");
        assertThat(obstacles(Job.REBOOT, List.of("m4"))).isEmpty();
    }

    @Test
    void showsNoPassedChecksBesideAnObstacle() {
        scene.silent("m3");

        assertThat(plan(Job.REBOOT, List.of("m4")).checks()).anyMatch(Gate::isPassed);
        assertThat(plan(Job.REBOOT, List.of("m2")).checks()).noneMatch(Gate::isPassed);
    }

    @Test
    void namesTheTokensThatARebootLoses() {
        var metadata = Map.of("serverName", "m9", "secret", "s");
        var token = Map.of("id", "t", "class", "token", "status_code", 103, "metadata", metadata);
        scene.operation(Json.mapper().convertValue(token, Operation.class));

        assertThat(FakeConsole.texts(plan(Job.REBOOT, ALL).notes()))
                .contains("The unused token for m9 will be lost");
        assertThat(FakeConsole.texts(plan(Job.COMMAND_IN_PLACE, ALL).notes()))
                .doesNotContain("token");
    }

    @Test
    void refusesWhatItCannotSee() {
        assertThat(obstacles(Job.REBOOT, List.of("m9"))).contains("Not a member");
        assertThat(obstacles(Job.REBOOT, List.of())).contains("at least one");
        scene.unread(UnreadPart.Part.INSTANCES, "timeout");
        assertThat(obstacles(Job.REBOOT, ALL)).contains("is not known");
        scene.restricted();
        assertThat(obstacles(Job.REBOOT, ALL)).contains("restricted");
        var standalone = Scene.of(Software.INCUS_NEWEST).standalone().image();
        assertThat(
                        FakeConsole.texts(
                                RollingPlan.of(FakeConsole.request(Job.REBOOT, ALL), standalone)
                                        .obstacles()))
                .contains("not part of a cluster");
    }

    @Test
    void splitsADomainThatHoldsTwoOfThreeVotes() {
        Stream.of("m2", "m3", "m4").forEach(name -> scene.member(name, "failure_domain", "rack"));

        var plan =
                RollingPlan.of(
                        FakeConsole.request(Job.REBOOT, ALL).with(Pace.BY_FAILURE_DOMAIN),
                        scene.image());

        assertThat(plan.turns())
                .extracting(RollingPlan.Turn::members)
                .containsExactly(List.of("m5"), List.of("m4", "m2"), List.of("m3"), List.of("m1"));
        assertThat(FakeConsole.texts(plan.notes())).contains("rack will not all go together");
    }

    @Test
    void takesOneAtATimeWhileItIsUnknownWhetherTheInstancesFit() {
        Stream.of("m4", "m5")
                .forEach(name ->
                        scene.member(name, "failure_domain", "rack").running(name, "on-" + name));

        var plan =
                RollingPlan.of(
                        FakeConsole.request(Job.REBOOT, List.of("m4", "m5"))
                                .with(Pace.BY_FAILURE_DOMAIN),
                        scene.image());

        assertThat(plan.turns()).hasSize(2);
        assertThat(FakeConsole.texts(plan.cautions())).contains("m4 may not fit");
    }

    @Test
    void warnsOfHealingAndAsksBeforeAnUpdate() {
        var plan =
                RollingPlan.of(
                        FakeConsole.request(Job.UPDATE, ALL),
                        scene.config("cluster.healing_threshold", "60").image());

        assertThat(FakeConsole.texts(plan.cautions())).contains("Healing is on");
        assertThat(plan.acknowledgement()).isPresent();
    }

    @Test
    @Slow
    void plansAThousandMembers() {
        var names = IntStream.range(0, 1000).mapToObj(number -> "m" + number).toList();
        var large = Scene.of(Software.INCUS_NEWEST, names.toArray(String[]::new));
        IntStream.range(0, 20_000)
                .forEach(number -> large.running(names.get(number % 1000), "c" + number));

        var plan = RollingPlan.of(FakeConsole.request(Job.REBOOT, names), large.image());

        assertThat(plan.obstacles()).isEmpty();
        assertThat(FakeConsole.texts(plan.cautions())).contains("first 40 members only");
        assertThat(plan.turns()).hasSize(1000);
        assertThat(plan.turns().getLast().members()).containsExactly("m0");
    }

    @Test
    void namesTheOtherSnapsOfAMicroCloudBeforeAnUpdate() {
        var image =
                Scene.of(Software.LXD_6_9, "m1", "m2", "m3")
                        .config("user.microcloud", "2.1.1")
                        .image();
        var update = RollingPlan.of(FakeConsole.request(Job.UPDATE, image.memberNames()), image);
        var reboot = RollingPlan.of(FakeConsole.request(Job.REBOOT, image.memberNames()), image);

        assertThat(FakeConsole.texts(update.cautions())).contains("MicroCeph and then MicroOVN");
        assertThat(FakeConsole.texts(reboot.cautions())).doesNotContain("MicroCloud");
    }

    @Test
    void refusesOneHostForTwoMembers() {
        var request = FakeConsole.request(Job.REBOOT, ALL).with(HostAccess.ssh("root@one"));

        assertThat(FakeConsole.texts(RollingPlan.of(request, scene.image()).obstacles()))
                .contains("same host");
    }

    @Test
    void plansTheBackupOnAMemberThatAnswers() {
        scene.justSilent("m2", "m3", "m4", "m5");

        assertThat(plan(Job.UPDATE, ALL).members())
                .filteredOn(member -> member.step(MemberRun.Step.BACKUP).isPresent())
                .extracting(MemberRun::name)
                .containsExactly("m1");
    }
}
