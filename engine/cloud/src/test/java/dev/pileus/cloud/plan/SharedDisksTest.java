package dev.pileus.cloud.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.DiskChoice;
import dev.pileus.cloud.HostReport.Disk;
import dev.pileus.cloud.Notice;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharedDisksTest {
    private static final Map<String, String> LUN = Map.of("wwn", "naa.600a098038303053");

    private final FakeLan lan = new FakeLan();
    private final FakeHost a = lan.add("a");
    private final FakeHost b = lan.add("b");

    @Test
    void proposesNoSharedDiskButAllowsItOnce() {
        attach(a, "/dev/sdb", Disk.State.FREE, LUN);
        attach(b, "/dev/sdc", Disk.State.FREE, LUN);

        assertThat(CloudProposal.of(lan.survey(), "id").members())
                .allMatch(one -> one.disks().isEmpty());
        assertThat(planWithAllDisksOf(a).obstacles()).isEmpty();
        assertThat(planWithAllDisksOf(a).cautions())
                .map(Notice::text)
                .contains("a: /dev/sdb is the same disk as b:/dev/sdc (same WWN).");
        assertThat(planWithAllDisksOf(a, b).obstacles())
                .map(Notice::key)
                .containsOnly("plan.disk.sharedTwice");
    }

    @Test
    void refusesTwoPathsOfOneServerToADisk() {
        attach(a, "/dev/sdb", Disk.State.FREE, LUN);
        attach(a, "/dev/sdc", Disk.State.FREE, LUN);

        assertThat(planWithAllDisksOf(a).obstacles())
                .map(Notice::key)
                .containsOnly("plan.disk.sharedTwice");
    }

    @Test
    void refusesADiskThatAServerOutsideThePlanUses() {
        attach(a, "/dev/sdb", Disk.State.FREE, LUN);
        attach(b, "/dev/sdb", Disk.State.UNUSABLE, LUN);

        assertThat(planWithAllDisksOf(a).obstacles())
                .map(Notice::key)
                .containsOnly("plan.disk.sharedInUse");
    }

    @ParameterizedTest
    @CsvSource({
        "'', ''",
        "t10.ATA QEMU HARDDISK QM00002, ''",
        "eui.0000000000000000, ''",
        "naa.5000000000000001, 2:5"
    })
    void ignoresIdentifiersThatAreNotUnique(String wwn, String usb) {
        lan.hosts.forEach(host ->
                attach(host, "/dev/sdb", Disk.State.FREE, Map.of("wwn", wwn, "usb_address", usb)));

        assertThat(planWithAllDisksOf(a, b).obstacles()).isEmpty();
    }

    private static void attach(
            FakeHost host, String path, Disk.State state, Map<String, String> fields) {
        var disk = host.addDisk(path, 900, state);
        host.disks.set(host.disks.indexOf(disk), disk.withAttributes(fields));
    }

    private CloudPlan planWithAllDisksOf(FakeHost... hosts) {
        var survey = lan.survey();
        var members =
                Stream.of(hosts)
                        .map(host ->
                                new CloudSpec.Member(
                                        host.name,
                                        host.address,
                                        "",
                                        Optional.empty(),
                                        host.disks.stream()
                                                .map(disk -> DiskChoice.of(disk, false))
                                                .toList(),
                                        ""))
                        .toList();
        return CloudPlan.of(
                CloudProposal.of(survey, "id")
                        .withMembers(members)
                        .withCeph(Optional.of(CloudProposal.defaultCeph(survey))),
                survey);
    }
}
