package dev.pileus.cloud.preseed;

import static dev.pileus.cloud.HostReport.Disk.State.FREE;
import static dev.pileus.cloud.HostReport.Disk.State.HOLDS_DATA;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.cloud.Notice;
import dev.pileus.cloud.plan.CloudBuild;
import dev.pileus.cloud.plan.CloudPlan;
import dev.pileus.cloud.plan.FakeHost;
import dev.pileus.cloud.plan.FakeLan;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs a preseed again after a failed build and a reboot of the second server.
class PreseedResumeTest {
    private static final String SYSTEMS = "systems: [{name: a}, {name: b}]\n";

    private final FakeLan lan = new FakeLan();
    private final FakeHost b;

    PreseedResumeTest() {
        lan.add("a");
        b = lan.add("b");
    }

    @Test
    void goesOnWithAClaimedOsdDiskUnderAnotherName() {
        b.addDisk("/dev/sdb", 900, FREE);
        b.addDisk("/dev/sdc", 100, FREE);
        var preseed = SYSTEMS + "storage: {ceph: [{find: size > 500GiB}]}";
        failAt("addOsd", preseed);
        b.swapNames("/dev/sdb", "/dev/sdc");

        assertThat(build(preseed).isDone()).isTrue();
        assertThat(lan.log).filteredOn(line -> line.contains("erase")).hasSize(1);
    }

    @Test
    void theLocalPoolKeepsItsDiskWhenAnotherMatchComesFirst() {
        b.addDisk("/dev/sdb", 100, FREE);
        b.addDisk("/dev/sdc", 100, FREE);
        var preseed = SYSTEMS + "storage: {local: [{find: type == ssd}]}";
        lan.hosts.getFirst().failsAt = "createPool";
        assertThat(build(preseed).isDone()).isFalse();
        lan.hosts.getFirst().failsAt = "";
        b.swapNames("/dev/sdb", "/dev/sdc");

        assertThat(build(preseed).isDone()).isTrue();
        assertThat(lan.log).filteredOn(line -> line.contains("erase")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "systems: [{name: a}, {name: b, storage: {local: {path: /dev/sdb, wipe: true}}}]",
                SYSTEMS + "storage: {ceph: [{find: id == sdb, wipe: true}]}"
            })
    void refusesOtherDataUnderTheNameOfAChosenDisk(String preseed) {
        b.addDisk("/dev/sdb", 100, HOLDS_DATA);
        b.addDisk("/dev/sdc", 100, HOLDS_DATA);
        failAt("join", preseed);
        assertThat(choices(preseed).notices()).isEmpty();

        b.swapNames("/dev/sdb", "/dev/sdc");
        assertThat(choices(preseed).notices())
                .extracting(Notice::key)
                .containsExactly("preseed.disk.replaced");

        b.disks.removeLast();
        assertThat(choices(preseed).notices())
                .extracting(Notice::key)
                .containsExactly("preseed.disk.replaced");
    }

    private void failAt(String call, String preseed) {
        b.failsAt = call;
        assertThat(build(preseed).failed()).isPresent();
        b.failsAt = "";
    }

    private PreseedChoices choices(String preseed) {
        return PreseedChoices.of(PreseedSamples.read(preseed), lan.survey(), "one");
    }

    private CloudBuild.Outcome build(String preseed) {
        var choices = choices(preseed);
        assertThat(choices.notices()).noneMatch(Notice::isError);
        var plan = CloudPlan.of(choices.spec(), lan.survey());
        assertThat(plan.obstacles()).isEmpty();
        return new CloudBuild(plan)
                .run(Set.copyOf(plan.erasures()), Optional.empty(), (_, _) -> {});
    }
}
