package dev.pileus.model.forecast.placement;

import static dev.pileus.model.forecast.Guest.running;
import static dev.pileus.model.forecast.Guest.stopped;
import static dev.pileus.model.forecast.placement.ActionRule.EvacuationAction.FORCE_STOP;
import static dev.pileus.model.forecast.placement.ActionRule.EvacuationAction.LIVE_MIGRATE;
import static dev.pileus.model.forecast.placement.ActionRule.EvacuationAction.MIGRATE;
import static dev.pileus.model.forecast.placement.ActionRule.EvacuationAction.STOP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Reason;
import dev.pileus.model.forecast.Reason.Tie;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.placement.ActionRule.EvacuationAction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class ActionRuleTest {
    private static final Guest C = running("c");

    static Stream<Arguments> instances() {
        return Stream.of(
                arguments("plain", C, MIGRATE, new Reason.Automatic()),
                arguments("stopped", stopped("c"), MIGRATE, new Reason.Automatic()),
                arguments(
                        "own setting",
                        C.with("cluster.evacuate", "stop"),
                        STOP,
                        new Reason.OwnSetting("stop")),
                arguments(
                        "own setting over a GPU",
                        C.with("cluster.evacuate", "migrate").device("g", "type=gpu"),
                        MIGRATE,
                        new Reason.OwnSetting("migrate")),
                arguments(
                        "force-stop",
                        C.with("cluster.evacuate", "force-stop"),
                        FORCE_STOP,
                        new Reason.OwnSetting("force-stop")),
                arguments(
                        "auto in words",
                        C.with("cluster.evacuate", "auto"),
                        MIGRATE,
                        new Reason.Automatic()),
                arguments(
                        "live, but stopped",
                        stopped("c").with("cluster.evacuate", "live-migrate"),
                        MIGRATE,
                        new Reason.OwnSetting("live-migrate")),
                arguments(
                        "VM that can move live",
                        C.vm().with("migration.stateful", "true"),
                        LIVE_MIGRATE,
                        new Reason.StatefulMigration()),
                arguments("VM that cannot", C.vm(), MIGRATE, new Reason.Automatic()),
                arguments(
                        "container with migration.stateful",
                        C.with("migration.stateful", "true"),
                        MIGRATE,
                        new Reason.Automatic()),
                arguments("GPU", C.device("g", "type=gpu"), STOP, tie("g", "gpu", Tie.HARDWARE)),
                arguments("USB", C.device("u", "type=usb"), STOP, tie("u", "usb", Tie.HARDWARE)),
                arguments(
                        "proxy",
                        C.device("p", "type=proxy"),
                        STOP,
                        tie("p", "proxy", Tie.HARDWARE)),
                arguments("TPM", C.device("t", "type=tpm"), MIGRATE, new Reason.Automatic()),
                arguments("none", C.device("n", "type=none"), MIGRATE, new Reason.Automatic()),
                arguments(
                        "managed network",
                        C.device("eth0", "type=nic", "network=br"),
                        MIGRATE,
                        new Reason.Automatic()),
                arguments(
                        "bridge of the host",
                        C.device("eth0", "type=nic", "nictype=bridged", "parent=br0"),
                        STOP,
                        tie("eth0", "nic", Tie.UNMANAGED_NETWORK)),
                arguments(
                        "path of the host",
                        C.device("d", "type=disk", "source=/srv", "path=/srv"),
                        STOP,
                        tie("d", "disk", Tie.HOST_PATH)),
                arguments(
                        "cloud-init disk",
                        C.device("d", "type=disk", "source=cloud-init:config"),
                        MIGRATE,
                        new Reason.Automatic()),
                arguments(
                        "volume of some pool",
                        C.device("d", "type=disk", "source=v", "pool=p", "path=/d"),
                        STOP,
                        new Reason.DiskMayMove("d", "p")));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("instances")
    void followsTheServers(String name, Guest guest, EvacuationAction action, Reason why) {
        var decision = decide(Software.INCUS_6_0_4, guest, EvacuationMode.AUTOMATIC);

        assertThat(decision).isEqualTo(new ActionRule.Decision(action, why));
    }

    @Test
    void requestOverridesTheInstance() {
        var decision =
                decide(
                        Software.INCUS_6_0_4,
                        C.with("cluster.evacuate", "stop").device("g", "type=gpu"),
                        EvacuationMode.MIGRATE);

        assertThat(decision)
                .isEqualTo(
                        new ActionRule.Decision(
                                MIGRATE, new Reason.RequestedMode(EvacuationMode.MIGRATE)));
    }

    @ParameterizedTest
    @CsvSource({
        "INCUS_6_0_4, type=nic nictype=bridged parent=managed0, MIGRATE",
        "LXD_5_0, type=nic nictype=bridged parent=managed0, MIGRATE",
        "INCUS_6_0_4, type=nic nictype=bridged parent=br0, STOP",
        "INCUS_6_0_4, type=nic nictype=macvlan parent=managed0, STOP",
        "INCUS_6_0_4, type=nic network=uplink, STOP",
        "LXD_6_9, type=nic network=uplink, STOP",
        "INCUS_NEWEST, type=nic network=uplink, MIGRATE",
        "INCUS_NEWEST, type=disk source=tmpfs: path=/tmp, MIGRATE",
        "INCUS_NEWEST, type=disk source=tmpfs-overlay: path=/var, MIGRATE"
    })
    void looksAtWhatADeviceRefersTo(Software software, String device, EvacuationAction action) {
        assertThat(
                        decide(
                                        software,
                                        C.device("d", device.split(" ", -1)),
                                        EvacuationMode.AUTOMATIC)
                                .action())
                .isEqualTo(action);
    }

    @Test
    void lxdTiesCloudInitDisks() {
        var disk = C.device("d", "type=disk", "source=cloud-init:config");

        assertThat(decide(Software.LXD_6_9, disk, EvacuationMode.AUTOMATIC).why())
                .isEqualTo(tie("d", "disk", Tie.HOST_PATH));
    }

    @ParameterizedTest
    @EnumSource(
            value = Software.class,
            names = {"LXD_5_0", "INCUS_6_0_0"})
    void oldServersCrashOverDisksOfTheHost(Software software) {
        var disk = C.device("d", "type=disk", "source=/srv", "path=/srv");

        assertThat(crashes(software, disk)).isTrue();
        assertThat(crashes(software, disk.with("cluster.evacuate", "stop"))).isFalse();
        assertThat(crashes(software, C)).isFalse();
    }

    @ParameterizedTest
    @EnumSource(
            value = Software.class,
            names = {"LXD_6_9", "INCUS_6_0_4", "INCUS_NEWEST"})
    void mendedServersDoNot(Software software) {
        assertThat(crashes(software, C.device("d", "type=disk", "source=/srv", "path=/srv")))
                .isFalse();
    }

    private static boolean crashes(Software software, Guest guest) {
        return rule(software).crashes(guest.instance());
    }

    @Test
    void ourEngineStopsInstancesThatRunOnOneBlockVolume() {
        var first =
                Guest.running("c1")
                        .on("m1")
                        .device("data", "type=disk", "pool=remote", "source=v", "path=/v");
        var second =
                Guest.running("c2")
                        .on("m1")
                        .device("d", "type=disk", "pool=remote", "source=v/sub", "path=/w");
        var scene = Scene.of(Software.PILEUS, "m1").pool("remote", "ceph").add(first);
        assertThat(new ActionRule(scene.image()).firstTie(first.instance())).isEmpty();

        assertThat(new ActionRule(scene.add(second).image()).firstTie(first.instance()))
                .contains(tie("data", "disk", Tie.VOLUME_IN_USE));
    }

    private static ActionRule.Decision decide(Software software, Guest guest, EvacuationMode mode) {
        return rule(software).decide(guest.instance(), mode);
    }

    private static ActionRule rule(Software software) {
        return new ActionRule(
                Scene.of(software, "m1")
                        .network("managed0", "bridge")
                        .network("uplink", "physical")
                        .image());
    }

    private static Reason tie(String device, String type, Tie tie) {
        return new Reason.DeviceCannotMove(device, type, tie);
    }
}
