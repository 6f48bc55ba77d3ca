package dev.pileus.model.health.checks;

import static dev.pileus.model.health.HealthScene.facts;
import static dev.pileus.model.health.HealthScene.said;
import static dev.pileus.model.health.HealthScene.usage;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.api.Network;
import dev.pileus.api.StatusCode;
import dev.pileus.api.Warning;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.HealthScene;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.survey.MemberFacts;
import dev.pileus.model.instances.InstanceRequest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// The checks of instances, pools and networks.
class WorkloadChecksTest {
    private final HealthScene cluster =
            HealthScene.ofThree().with(scene -> scene.running("m1", "plain"));

    @Test
    void stranded() {
        var code = CheckCode.STRANDED;
        cluster.scene
                .add(Guest.running("web").with(Instance.EVACUATE_ORIGIN, "m2"))
                .status("Evacuated", "m2");
        assertThat(cluster.outcome(code)).isEqualTo("passed");
        cluster.scene.status("Online", "m2");
        assertThat(cluster.outcome(code)).isEqualTo("warning m2");
        assertThat(cluster.finding(code).remedy().step())
                .isEqualTo(
                        new Remedy.Step.Propose(
                                new InstanceRequest.Move(
                                        List.of(new InstanceKey("default", "web")), "m2")));
        cluster.scene.unread(Part.INSTANCES, "timeout");
        assertThat(cluster.outcome(code)).isEqualTo("unchecked");
    }

    @Test
    void noTarget() {
        var code = CheckCode.NO_TARGET;
        cluster.scene.status("Evacuated", "m2").status("Offline", "m3");
        assertThat(cluster.outcome(code)).as("maintenance passes").isEqualTo("passed");
        var grouped = Guest.running("gpu").with(Instance.CLUSTER_GROUP, "g");
        cluster.scene
                .groups("m1", "g")
                .add(grouped)
                .add(grouped.in("stops").with(Instance.EVACUATE, "stop"));
        assertThat(cluster.outcome(code)).isEqualTo("error gpu");
        cluster.scene.scheduler("m2", "manual").member("m3", "architecture", "aarch64");
        assertThat(cluster.outcome(code)).isEqualTo("error plain, error gpu");
        cluster.scene.unread(Part.PROJECTS, "timeout");
        assertThat(cluster.outcome(code)).isEqualTo("unchecked");
    }

    @Test
    void wouldStop() {
        var code = CheckCode.WOULD_STOP;
        cluster.scene.add(Guest.running("chosen").with(Instance.EVACUATE, "stop"));
        assertThat(cluster.outcome(code)).isEqualTo("passed");
        cluster.scene.add(Guest.running("odd").device("d", "type=disk", "pool=unknown", "path=/d"));
        assertThat(cluster.outcome(code)).isEqualTo("unchecked");
        cluster.scene.add(
                Guest.running("db").in("shop").device("d", "type=disk", "source=/srv", "path=/d"));
        assertThat(cluster.outcome(code)).isEqualTo("note shop/db, unchecked");
    }

    @Test
    void vmNotLive() {
        var code = CheckCode.VM_NOT_LIVE;
        assertThat(cluster.outcome(code)).isEqualTo("does not apply");
        cluster.scene.add(Guest.running("live").vm().with("migration.stateful", "true"));
        assertThat(cluster.outcome(code)).isEqualTo("passed");
        cluster.scene.add(Guest.running("cold").vm());
        assertThat(cluster.outcome(code)).isEqualTo("note cold");
        cluster.scene.extension("server_shutdown_action");
        assertThat(cluster.outcome(code))
                .as("started before the key was set")
                .contains("warning live");
        assertThat(HealthScene.ofThree().with(one -> one.restricted()).outcome(code))
                .isEqualTo("unchecked");
    }

    @Test
    void vmNotLiveNamesTheDevicesThatConflictWithStatefulMigration() {
        cluster.pools.add(HealthScene.pool("remote", "ceph", "Created"));
        cluster.networks.add(
                new Network(
                        Map.of(), "", "fast", "sriov", List.of(), true, "Created", List.of(),
                        "default"));
        cluster.scene.add(
                Guest.running("vm")
                        .vm()
                        .device("card", "type=gpu")
                        .device("eth1", "type=nic", "network=fast")
                        .device("eth2", "type=nic", "nictype=bridged", "parent=br0")
                        .device("host", "type=disk", "source=/srv", "path=/srv")
                        .device("init", "type=disk", "source=cloud-init:config")
                        .device("local", "type=disk", "pool=default", "source=data")
                        .device("shared", "type=disk", "pool=remote", "source=data"));
        assertThat(said(cluster.finding(CheckCode.VM_NOT_LIVE).remedy().advice()))
                .endsWith(": card, eth1, host, local.");
    }

    @Test
    void aTpmConflictsWithStatefulMigrationOnlyOnLxd() {
        var lxd = new HealthScene(Software.LXD_6_9, "m1", "m2", "m3");
        var machine = Guest.running("vm").vm().device("chip", "type=tpm");
        lxd.scene.add(machine);
        cluster.scene.add(machine);
        assertThat(said(lxd.finding(CheckCode.VM_NOT_LIVE).remedy().advice())).endsWith(": chip.");
        assertThat(said(cluster.finding(CheckCode.VM_NOT_LIVE).remedy().advice()))
                .contains("set migration.stateful=true");
    }

    @Test
    void cpuMix() {
        var code = CheckCode.CPU_MIX;
        cluster.facts.put("m3", facts("7.0.2", "10.0", "AuthenticAMD", 0, usage(1, 1)));
        assertThat(cluster.outcome(code)).isEqualTo("does not apply");
        cluster.scene.add(Guest.running("vm").vm());
        assertThat(cluster.outcome(code)).isEqualTo("warning default");
        cluster.scene.groups("m3", "amd");
        assertThat(cluster.outcome(code)).isEqualTo("passed");
        cluster.facts.remove("m2");
        assertThat(cluster.outcome(code)).isEqualTo("unchecked");
    }

    @Test
    void poolFull() {
        var code = CheckCode.POOL_FULL;
        cluster.facts.put("m1", facts("7.0.2", "10.0", "x", 0, usage(80, 80)));
        assertThat(cluster.outcome(code)).isEqualTo("passed");
        cluster.facts.put("m1", facts("7.0.2", "10.0", "x", 0, usage(87, 1)));
        assertThat(said(cluster.finding(code).message()))
                .isEqualTo("Pool default is 87% full on m1. 87 GiB of 100 GiB are used.");
        cluster.facts.put("m2", facts("7.0.2", "10.0", "x", 0, usage(1, 91)));
        assertThat(cluster.outcome(code)).isEqualTo("error default@m2, warning default@m1");
        cluster.facts.put("m3", MemberFacts.NONE);
        assertThat(cluster.outcome(code)).endsWith("unchecked");
        cluster.pools.set(0, HealthScene.pool("default", "ceph", "Created"));
        assertThat(cluster.outcome(code))
                .as("a shared pool counts once")
                .isEqualTo("warning default");
    }

    @Test
    void anInstanceThatAwaitsItsTurnDuringABootIsNoFailedStart() {
        cluster.scene.add(Guest.stopped("db").with(Instance.LAST_POWER, "RUNNING"));
        cluster.warn("Network unavailable", "new", "m2", "");

        assertThat(cluster.outcome(CheckCode.AUTOSTART_FAILED)).isEqualTo("passed");
    }

    @Test
    void poolFullNamesTheMetadataOfAThinPool() {
        cluster.pools.set(0, HealthScene.pool("default", "lvm", "Created"));
        cluster.facts.put("m1", facts("7.0.2", "10.0", "x", 0, usage(1, 91)));
        assertThat(said(cluster.finding(CheckCode.POOL_FULL).message()))
                .contains("91% full", "metadata blocks");
    }

    @Test
    void poolFullLeavesOutObjectPools() {
        cluster.pools.add(HealthScene.pool("s3", "cephobject", "Created"));
        assertThat(cluster.outcome(CheckCode.POOL_FULL)).isEqualTo("passed");
        cluster.pools.removeFirst();
        assertThat(cluster.outcome(CheckCode.POOL_FULL)).isEqualTo("does not apply");
    }

    @Test
    void halfCreated() {
        var code = CheckCode.HALF_CREATED;
        assertThat(cluster.outcome(code)).isEqualTo("passed");
        cluster.networks.add(
                new Network(
                        Map.of(), "", "br", "bridge", List.of(), true, "Errored", List.of(),
                        "default"));
        cluster.pools.add(HealthScene.pool("new", "dir", "Pending"));
        assertThat(cluster.outcome(code)).isEqualTo("error pool:new, error network:br");
        cluster.warn("Storage pool unavailable", "new", "m3", "/1.0/storage-pools/default");
        cluster.scene.unread(Part.NETWORKS, "timeout");
        assertThat(cluster.outcome(code))
                .isEqualTo("error pool:default, error pool:new, unchecked");
    }

    @Test
    void reportsAnUnavailableNetworkThatTheWarningDoesNotName() {
        cluster.warn("Network unavailable", "new", "m2", "");
        assertThat(cluster.outcome(CheckCode.HALF_CREATED)).isEqualTo("error network@m2");
        assertThat(said(cluster.finding(CheckCode.HALF_CREATED).message()))
                .startsWith("A network is unavailable on m2. m2 reports: ");
    }

    @Test
    void noCheckPassesWithAWarningThatItCannotAttribute() {
        cluster.warn("Storage pool unavailable", "resolved", "m1", "");
        cluster.warn("Storage pool unavailable", "new", "m2", "");
        cluster.warn("Storage pool unavailable", "new", "m3", "/1.0/storage-pools/unknown");
        cluster.warn("Failed to autostart instance", "new", "m1", "");
        cluster.warn("Time skew detected between leader and local", "new", "gone", "");
        assertThat(cluster.outcome(CheckCode.HALF_CREATED))
                .isEqualTo("error pool@m2, error pool@m3");
        assertThat(cluster.outcome(CheckCode.AUTOSTART_FAILED)).isEqualTo("warning u3");
        assertThat(cluster.outcome(CheckCode.CLOCK_SKEW)).isEqualTo("warning gone");
    }

    @Test
    void autostartFailed() {
        var code = CheckCode.AUTOSTART_FAILED;
        cluster.warn("Failed to autostart instance", "new", "m1", "/1.0/instances/plain");
        assertThat(cluster.outcome(code)).as("it runs again").isEqualTo("passed");
        cluster.scene.stopped("m1", "db");
        cluster.warn("Failed to autostart instance", "new", "m1", "/1.0/instances/db");
        assertThat(cluster.outcome(code)).isEqualTo("warning db");
        cluster.scene.unread(Part.WARNINGS, "timeout");
        assertThat(cluster.outcome(code)).isEqualTo("unchecked");
    }

    @Test
    void findsAFailedStartInTheWordsOfLxd6() {
        cluster.scene.stopped("m1", "db");
        cluster.warnings.add(
                Json.mapper()
                        .readValue(
                                """
                                {"type":"Failed autostarting instance","status":"new","location":"m1",
                                 "project":"default","entity_url":"/1.0/instances/db"}
                                """,
                                Warning.class));
        assertThat(cluster.outcome(CheckCode.AUTOSTART_FAILED)).isEqualTo("warning db");
    }

    @Test
    void findsFailedStartsOfAServerThatDoesNotWarn() {
        var engine = new HealthScene(Software.PILEUS, "m1", "m2", "m3");
        var failed = Guest.stopped("db").with(Instance.LAST_POWER, "RUNNING");
        engine.scene
                .stopped("m1", "idle")
                .add(failed)
                .add(failed.in("manual").with("boot.autostart", "false"));
        engine.scene.add(failed.in("evacuated").on("m2")).status("Evacuated", "m2");
        assertThat(engine.outcome(CheckCode.AUTOSTART_FAILED)).isEqualTo("warning db");
    }

    @Test
    void backupPins() {
        var code = CheckCode.BACKUP_PINS;
        assertThat(cluster.outcome(code)).isEqualTo("passed");
        cluster.backups.put(new InstanceKey("default", "plain"), 2);
        assertThat(cluster.outcome(code)).isEqualTo("note plain");
        cluster.readsBackups = false;
        assertThat(cluster.outcome(code)).isEqualTo("unchecked");
        cluster.extensions.clear();
        assertThat(cluster.outcome(code)).isEqualTo("does not apply");
    }

    @Test
    void backupsPinNothingOnOurEngine() {
        var engine = new HealthScene(Software.PILEUS, "m1", "m2", "m3");
        engine.scene.add(Guest.stopped("plain"));
        engine.backups.put(new InstanceKey("default", "plain"), 2);
        assertThat(engine.outcome(CheckCode.BACKUP_PINS)).isEqualTo("does not apply");
    }

    @Test
    void anInstanceWhoseSettingsAreMissingPassesNoCheck() {
        cluster.scene
                .status("Offline", "m2")
                .add(Guest.running("lost").on("m2").status(StatusCode.ERROR));

        for (var code :
                List.of(
                        CheckCode.PRIVILEGED,
                        CheckCode.WOULD_STOP,
                        CheckCode.NO_TARGET,
                        CheckCode.STRANDED)) {
            assertThat(cluster.outcome(code)).as(code.name()).isEqualTo("unchecked");
        }
    }

    @Test
    void privileged() {
        var code = CheckCode.PRIVILEGED;
        cluster.scene.add(Guest.running("vm").vm().with("security.privileged", "true"));
        assertThat(cluster.outcome(code)).isEqualTo("passed");
        cluster.scene.add(Guest.running("root").with("security.privileged", "1"));
        assertThat(cluster.outcome(code)).isEqualTo("warning root");
        cluster.scene.restricted();
        assertThat(cluster.outcome(code)).isEqualTo("warning root, unchecked");
    }
}
