package dev.pileus.cloud.ceph;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.cloud.CephAdmin;
import dev.pileus.cloud.CephStatus;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.DiskChoice;
import dev.pileus.testkit.BareHost;
import dev.pileus.testkit.BareHosts;
import dev.pileus.testkit.RealCeph;
import dev.pileus.testkit.RealHosts;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/// Builds a real Ceph on bare servers. The tests are the stages of one cluster's life, and run in
/// order.
@RealHosts
@RealCeph
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class HostCephIT {
    private static final long SIZE = 4L << 30;
    private static final String FSID = "0a0a0a0a-1111-2222-3333-444444444444";
    private static final CloudSpec.Ceph SETTINGS =
            new CloudSpec.Ceph(true, BareHosts.SUBNET, "", 0);

    /// A path of the third server's disk that is gone after a reboot.
    private static final String PASSING_NAME = "/dev/loop-until-reboot";

    private final BareHosts hosts = BareHosts.start(3);
    private final BareHost first = hosts.host("srv-a");
    private final BareHost second = hosts.host("srv-b");
    private final BareHost third = hosts.host("srv-c");
    private final CephAdmin ceph = HostedCall.admin(first);

    @AfterAll
    void removeHosts() {
        hosts.close();
    }

    @Test
    @Order(1)
    void buildsASingleServerAlthoughEachStepIsCutOff() {
        HostedCall.interruptedSetup(first, "ceph-authtool", "monmaptool", "--mkfs", "enable --now")
                .bootstrap(FSID, first.name(), first.address(), SETTINGS);
        HostedCall.interruptedSetup(first, "get-or-create mgr", "enable --now ceph-mgr")
                .addControlDaemons(first.name(), first.address());
        var disk = first.addDisk(SIZE);
        HostedCall.interruptedSetup(first, "osd new", "--mkfs", "crush reweight", "enable --now")
                .addOsd(first.name(), new DiskChoice(disk, "disk", SIZE, false), disk);
        ceph.ensurePools(true);
        first.run("rados", "-p", CephAdmin.RBD_POOL, "put", "kept", "/etc/hostname");

        assertThat(first.run("ceph", "osd", "ls").lines()).containsExactly("0");
        assertThat(ceph.status().copies()).isOne();
    }

    @Test
    @Order(2)
    void growsToThreeCopiesAndBecomesHealthy() {
        var access = ceph.access();
        HostedCall.setup(second).configure(access);
        HostedCall.interruptedSetup(second, "--mkfs")
                .addControlDaemons(second.name(), second.address());
        HostedCall.setup(second).addOsd(second.name(), DiskChoice.loopFile(1, SIZE), "");
        HostedCall.setup(third).configure(access);
        HostedCall.setup(third).addControlDaemons(third.name(), third.address());
        third.run("ln", "-s", third.addDisk(SIZE), PASSING_NAME);
        HostedCall.setup(third)
                .addOsd(
                        third.name(),
                        new DiskChoice(PASSING_NAME, "disk", SIZE, false),
                        PASSING_NAME);
        HostedCall.setup(third).startService(third.address());
        ceph.ensurePools(true);

        var status = awaitHealth();
        assertThat(status.copies()).isEqualTo(3);
        assertThat(status.members())
                .hasSize(3)
                .allMatch(member -> member.inQuorum() && member.osdsUp() == 1);
    }

    @Test
    @Order(3)
    void refusesToRemoveAMemberThatHoldsACopy() {
        FakeCeph.assertRefused(() -> ceph.drain(third.name()), "ceph.removal.hosts");
        FakeCeph.assertRefused(() -> ceph.purge(third.name()), "ceph.removal.unsafe");
        FakeCeph.assertRefused(
                () -> HostedCall.setup(third).remove(third.name()), "ceph.remove.needed");
    }

    @Test
    @Order(4)
    void letsNoSecondServerStopUntilTheFirstIsBackWithItsRenamedDisk() {
        eventually()
                .untilAsserted(
                        () -> assertThat(ceph.obstaclesToStop(List.of(third.name()))).isEmpty());
        ceph.setNoout(third.name(), true);
        third.powerOff();

        assertThat(ceph.obstaclesToStop(List.of(second.name()))).isNotEmpty();
        eventually()
                .untilAsserted(() -> {
                    assertThat(FakeCeph.keys(ceph.obstaclesToStop(List.of(second.name()))))
                            .contains("ceph.stop.quorum", "ceph.osds.down");
                });
        assertThat(ceph.status().member(third.name()))
                .contains(new CephStatus.Member(third.name(), true, false, 1, 0, true));

        third.powerOn();
        assertThat(third.command("test", "-e", PASSING_NAME).run().exitCode()).isOne();
        eventually()
                .untilAsserted(
                        () -> assertThat(ceph.obstaclesToStop(List.of(second.name()))).isEmpty());
        ceph.setNoout(third.name(), false);
        awaitHealth();
        assertThat(
                        third.run(
                                        "systemctl",
                                        "is-active",
                                        "pileus-cloud",
                                        "ceph-mgr@srv-c",
                                        "ceph-mds@srv-c")
                                .lines())
                .containsOnly("active");
        assertThat(third.run("rados", "-p", CephAdmin.RBD_POOL, "get", "kept", "-"))
                .isEqualTo(first.run("cat", "/etc/hostname"));
    }

    /// Waits until Ceph complains of nothing but the free space of the machine that runs the test.
    private CephStatus awaitHealth() {
        return eventually()
                .until(
                        ceph::status,
                        status ->
                                status.checks().stream()
                                        .allMatch(check -> check.code().equals("MON_DISK_LOW")));
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(6))
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(3))
                .ignoreException(CloudException.class);
    }
}
