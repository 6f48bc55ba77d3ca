package dev.pileus.cloud.plan;

import static dev.pileus.cloud.HostReport.Disk.State.FREE;
import static dev.pileus.cloud.HostReport.Disk.State.HOLDS_DATA;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.cloud.CephStatus;
import dev.pileus.cloud.DiskChoice;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.ServiceAddress;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CloudBuildTest {
    private final FakeLan lan = new FakeLan();
    private final FakeHost c;
    private int runs;

    CloudBuildTest() {
        withDisks("a");
        withDisks("b");
        c = withDisks("c");
    }

    @Test
    void buildsTheClusterBeforeItErasesADisk() {
        assertThat(build(lan.survey()).isDone()).isTrue();

        assertThat(lan.log.subList(0, lan.log.indexOf("c join")))
                .noneMatch(line -> line.contains("erase"));
        assertThat(lan.pools).containsOnlyKeys("local", "remote", "remote-fs");
        assertThat(lan.networks).containsOnlyKeys("fan0");
        assertThat(lan.facts().members()).hasSize(3).allMatch(ServiceAddress::isMarked);
        assertThat(lan.hosts).allMatch(host -> host.unfinished.isEmpty());
    }

    @Test
    void changesNothingUnlessEveryDiskIsConfirmed() {
        var plan = plan(lan.survey());
        var allButOne = Set.copyOf(plan.erasures().subList(1, plan.erasures().size()));

        var outcome = new CloudBuild(plan).run(allButOne, Optional.empty(), (_, _) -> {});

        assertThat(outcome.notices())
                .extracting(Notice::text)
                .containsExactly("a: Erasing /dev/sdb is not confirmed.");
        assertThat(lan.log).isEmpty();
    }

    @Test
    void changesNothingIfADiskHasGotDataSinceTheReview() {
        var survey = lan.survey();
        c.addDisk("/dev/sdc", 900, HOLDS_DATA);

        assertThat(build(survey).notices())
                .extracting(Notice::key)
                .startsWith("plan.disk.changed", "plan.nothingErased");
        assertThat(lan.log).isEmpty();
    }

    @Test
    void leavesNoTokenAndNoEntryOfAServerThatFailsToJoin() {
        c.failsAt = "join";

        assertThat(build(lan.survey()).notices())
                .extracting(Notice::key)
                .contains("plan.nothingErased");
        assertThat(lan.tokens).isEmpty();
        assertThat(lan.members).containsOnlyKeys("a", "b");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "join",
                "claimDisk",
                "configure",
                "startService",
                "addControlDaemons",
                "addOsd"
            })
    void goesOnAfterAServerHasDiedAndErasesEachDiskOnce(String call) {
        c.failsAt = call;
        c.dies = true;
        var first = build(lan.survey());
        assertThat(first.failed().map(BuildStep::member)).contains("c");
        c.failsAt = "";

        var second = build(lan.survey());

        assertThat(second.isDone()).as("%s", second).isTrue();
        assertThat(lan.log)
                .filteredOn(line -> line.contains("erase"))
                .hasSize(6)
                .doesNotHaveDuplicates();
        assertThat(lan.log).containsOnlyOnce("b join", "c join");
    }

    @Test
    void doesNotGoOnWithoutAMemberOrWithAnotherUseOfADisk() {
        c.failsAt = "addOsd";
        build(lan.survey());
        var survey = lan.survey();
        var swapped =
                CloudProposal.of(survey, "other")
                        .with(
                                "a",
                                one ->
                                        one.withDisks(
                                                Optional.of(one.osds().getFirst()),
                                                one.local().stream().toList()));

        assertThat(plan(survey.only(Set.of("a", "b"))).obstacles())
                .extracting(Notice::key)
                .containsExactly("plan.absent");
        assertThat(CloudPlan.of(swapped, survey).obstacles())
                .extracting(Notice::key)
                .containsOnly("plan.disk.reassigned");
    }

    @Test
    void proposesTheDisksOfEveryServerUnderTheirCurrentNames() {
        c.failsAt = "claimDisk";
        build(lan.survey());
        c.failsAt = "";
        c.swapNames("/dev/sdb", "/dev/sdc");

        var member = plan(lan.survey()).spec().member("c").orElseThrow();

        assertThat(member.local().map(DiskChoice::path)).contains("/dev/sdc");
        assertThat(member.osds()).extracting(DiskChoice::path).containsExactly("/dev/sdb");
        assertThat(build(lan.survey()).isDone()).isTrue();
    }

    @Test
    void refusesTheMembersOfAFinishedCluster() {
        build(lan.survey());

        assertThat(lan.survey().servers()).noneMatch(SurveyedServer::isReady);
    }

    @Test
    void addsAServerWithItsDisksAndWithoutAFourthMonitor() {
        build(lan.survey());
        var d = withDisks("d");
        lan.log.clear();

        assertThat(build(lan.surveyToAdd(d)).isDone()).isTrue();

        assertThat(lan.log)
                .filteredOn(line -> line.startsWith("d "))
                .containsExactly(
                        "d configure",
                        "d erase /dev/sdb",
                        "d join",
                        "d startService",
                        "d erase /dev/sdc",
                        "d addOsd",
                        "d ensurePools",
                        "d testPool",
                        "d testPool");
        assertThat(d.joinedWith)
                .extracting(key -> key.name() + " " + key.key() + "=" + key.value())
                .contains("local source=/dev/sdb", "remote source=rbd", "remote-fs source=fs");
    }

    @Test
    void promisesNothingOfACephWithAMonitorThatIsDown() {
        build(lan.survey());
        var d = withDisks("d");
        assertThat(plan(lan.surveyToAdd(d)).verdicts())
                .extracting(Notice::key)
                .contains("plan.verdict.ceph");

        lan.outOfQuorum.add("c");

        assertThat(plan(lan.surveyToAdd(d)).verdicts())
                .extracting(Notice::key)
                .containsExactly("plan.verdict.grows", "plan.verdict.cephDegraded");
    }

    @Test
    void quotesAnUnhealthyCephWhoseDaemonsAreAllUp() {
        build(lan.survey());
        lan.cephChecks.add(new CephStatus.Check("PG_DEGRADED", false, "Degraded data redundancy"));

        var verdicts = plan(lan.surveyToAdd(withDisks("d"))).verdicts();

        assertThat(verdicts)
                .extracting(Notice::key)
                .containsExactly("plan.verdict.grows", "plan.verdict.cephUnhealthy");
        assertThat(verdicts.getLast().level()).isEqualTo(Notice.Level.WARNING);
        assertThat(verdicts.getLast().text()).contains("HEALTH_WARN: Degraded data redundancy");
    }

    @Test
    void staysUnfinishedUntilEveryMemberCanUseCeph() {
        c.failsAt = "testPool";
        assertThat(build(lan.survey()).failed())
                .contains(new BuildStep(BuildStep.Action.CEPH_TEST, "c", Optional.empty()));

        c.failsAt = "";
        assertThat(build(lan.survey()).isDone()).isTrue();
        assertThat(lan.log).contains("a testPool", "b testPool", "c testPool");
        assertThat(lan.log).filteredOn(line -> line.contains("erase")).doesNotHaveDuplicates();
    }

    private FakeHost withDisks(String name) {
        var host = lan.add(name);
        host.addDisk("/dev/sdb", 100, FREE);
        host.addDisk("/dev/sdc", 900, FREE);
        return host;
    }

    private CloudPlan plan(Survey survey) {
        return CloudPlan.of(CloudProposal.of(survey, "run-" + ++runs), survey);
    }

    private CloudBuild.Outcome build(Survey survey) {
        var plan = plan(survey);
        return new CloudBuild(plan)
                .run(Set.copyOf(plan.erasures()), Optional.empty(), (_, _) -> {});
    }
}
