package dev.pileus.cloud.plan;

import static dev.pileus.cloud.HostReport.Disk.State.FREE;
import static dev.pileus.cloud.HostReport.Disk.State.HOLDS_DATA;
import static dev.pileus.cloud.HostReport.Disk.State.UNUSABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.DiskChoice;
import dev.pileus.cloud.Notice;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CloudPlanTest {
    private final FakeLan lan = new FakeLan();
    private final FakeHost a = lan.add("a");
    private final FakeHost b = lan.add("b");
    private final FakeHost c = lan.add("c");

    @Test
    void proposesTheSmallestFreeDiskForTheLocalPoolAndTheOthersForCeph() {
        lan.hosts.forEach(host -> host.addDisk("/dev/sdb", 900, FREE));
        a.addDisk("/dev/sdc", 100, FREE);
        a.addDisk("/dev/sdd", 10, HOLDS_DATA);

        var plan = proposed();

        var member = plan.spec().members().getFirst();
        assertThat(member.local().map(DiskChoice::path)).contains("/dev/sdc");
        assertThat(member.osds()).extracting(DiskChoice::path).containsExactly("/dev/sdb");
        assertThat(plan.spec().network())
                .isEqualTo(new CloudSpec.Network(CloudSpec.Network.Kind.FAN, "192.0.2.0/24"));
        assertThat(plan.erasures()).hasSize(4);
        assertThat(plan.obstacles()).isEmpty();
        assertThat(texts(plan.verdicts()))
                .containsExactly(
                        "3 members: the database will survive the failure of 1.",
                        "Ceph will keep 3 copies on different members, and survive the failure of 1.");
    }

    @Test
    void proposesNoCephAndNoFanWhereOneServerLacksThem() {
        lan.hosts.forEach(host -> host.addDisk("/dev/sdb", 900, FREE));
        b.lacking.addAll(Set.of("ceph", "fan"));

        var plan = proposed();

        assertThat(plan.spec().ceph()).isEmpty();
        assertThat(plan.spec().network().kind()).isEqualTo(CloudSpec.Network.Kind.BRIDGE);
        assertThat(texts(CloudProposal.cephObstacles(plan.survey())))
                .containsExactly("b: The program ceph is not installed.");
    }

    @Test
    void promisesNothingForTwoMembers() {
        var survey = lan.survey().only(Set.of("a", "b"));
        var spec =
                CloudProposal.of(survey, "id")
                        .withCeph(Optional.of(CloudProposal.defaultCeph(survey)))
                        .with(
                                "a",
                                one ->
                                        one.withDisks(
                                                Optional.empty(),
                                                List.of(DiskChoice.loopFile(1, 4L << 30))));

        assertThat(CloudPlan.of(spec, survey).verdicts())
                .extracting(Notice::level)
                .containsExactly(Notice.Level.WARNING, Notice.Level.WARNING);
    }

    @Test
    void blamesTheServerThatDiffers() {
        a.version = "0.9";
        b.clockAhead = Duration.ofSeconds(30);
        c.holdings.add("instance web");

        assertThat(texts(proposed().obstacles()))
                .satisfiesExactly(
                        text ->
                                assertThat(text)
                                        .startsWith(
                                                "a: It runs Pileus 0.9, the others Pileus 1.0."),
                        text ->
                                assertThat(text)
                                        .startsWith("b: Its clock differs")
                                        .contains("30.0 s"),
                        text ->
                                assertThat(text)
                                        .startsWith("c: Its daemon is in use: instance web."));
    }

    @Test
    void namesClosedPortsAndForgetsThemWithTheirServer() {
        c.closedPorts.addAll(Set.of(8443, 3300));
        var survey = lan.survey();

        assertThat(texts(survey.server("c").orElseThrow().checks()))
                .singleElement()
                .asString()
                .contains("8443", "a, b");
        assertThat(texts(CloudProposal.cephObstacles(survey)))
                .singleElement()
                .asString()
                .contains("of c", "3300");
        assertThat(CloudProposal.cephObstacles(survey.only(Set.of("a", "b")))).isEmpty();
    }

    @Test
    void refusesTwoServersOfOneNameAndOneThatIsSilent() {
        lan.add("a");
        b.failsAt = "inspect";

        assertThat(lan.survey().servers())
                .extracting(SurveyedServer::isReady)
                .containsExactly(false, false, true, false);
    }

    @Test
    void takesADiskWithDataOnlyToBeErasedAndAMountedOneNever() {
        var partitioned = a.addDisk("/dev/sdb", 10, HOLDS_DATA);
        var mounted = a.addDisk("/dev/sda", 10, UNUSABLE);

        assertThat(withLocal(DiskChoice.of(partitioned, false)).obstacles())
                .extracting(Notice::key)
                .containsExactly("plan.disk.holdsData");
        assertThat(withLocal(DiskChoice.of(partitioned, true)).obstacles()).isEmpty();
        assertThat(withLocal(DiskChoice.of(mounted, true)).obstacles())
                .singleElement()
                .matches(Notice::isError);
    }

    @ParameterizedTest
    @CsvSource({
        "192.0.2.0/23, plan.fan.underlay",
        "lan, plan.fan.underlay",
        "198.51.100.0/24, plan.subnet.outside"
    })
    void refusesAnUnderlayThatDoesNotFit(String underlay, String key) {
        var survey = lan.survey();
        var spec =
                CloudProposal.of(survey, "id")
                        .withNetwork(new CloudSpec.Network(CloudSpec.Network.Kind.FAN, underlay));

        assertThat(CloudPlan.of(spec, survey).obstacles())
                .extracting(Notice::key)
                .containsOnly(key);
    }

    @Test
    void warnsOfAServerThatWasFoundInAnotherSubnet() {
        assertThat(proposed().cautions())
                .extracting(Notice::key)
                .doesNotContain("plan.caution.subnets");

        lan.hosts.add(new FakeHost(lan, "d", "198.51.100.4"));

        assertThat(texts(proposed().cautions()))
                .anyMatch(text -> text.contains("192.0.2.0/24, 198.51.100.0/24"));
    }

    @Test
    void spreadsMonitorsOverFailureDomains() {
        lan.add("d");
        lan.hosts.forEach(host -> host.addDisk("/dev/sdb", 900, FREE));
        var spec = proposed().spec();
        for (var name : List.of("a", "b", "c", "d")) {
            spec = spec.with(name, one -> one.withFailureDomain(name.equals("b") ? "a" : name));
        }

        var plan = CloudPlan.of(spec, lan.survey());

        assertThat(plan.steps())
                .filteredOn(step -> step.action() == BuildStep.Action.CEPH_CONTROL)
                .extracting(BuildStep::member)
                .containsExactly("a", "c", "d");
        assertThat(plan.cautions()).extracting(Notice::key).contains("plan.caution.domains");
    }

    private CloudPlan withLocal(DiskChoice disk) {
        return CloudPlan.of(
                proposed().spec().with("a", one -> one.withDisks(Optional.of(disk), List.of())),
                lan.survey());
    }

    private CloudPlan proposed() {
        var survey = lan.survey();
        return CloudPlan.of(CloudProposal.of(survey, "id"), survey);
    }

    private static List<String> texts(List<Notice> notices) {
        return notices.stream().map(Notice::text).toList();
    }
}
