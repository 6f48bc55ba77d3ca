package dev.pileus.model.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.Profile;
import dev.pileus.api.Project;
import dev.pileus.api.StoragePool;
import dev.pileus.model.backup.store.BackupOmission;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.Step;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.change.readback.ResultReport;
import dev.pileus.model.cluster.Script;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RestorePlannerTest extends RestoreScene {
    @Test
    void createsAPoolWithoutTheOldStorage() {
        pools.clear();
        var keys =
                Map.of(
                        "source",
                        "/dev/sdb",
                        "source.wipe",
                        "true",
                        "zfs.pool_name",
                        "tank",
                        "volatile.initial_source",
                        "/dev/sdb",
                        "size",
                        "9GiB");
        for (var saved :
                List.of(
                        SampleBackup.pool("zfs", keys, Map.of()),
                        SampleBackup.pool("zfs", Map.of(), Map.of("m1", keys)))) {
            backup.pool = saved;
            var wanted =
                    ((DefinitionTask.CreateOnMembers) plan().steps().getFirst().task())
                            .plan()
                            .wanted();

            assertThat(wanted.config()).isEmpty();
            assertThat(wanted.members().values()).hasSize(2).containsOnly(Map.of("size", "9GiB"));
        }
    }

    @Test
    void neverCreatesACephPoolButUsesThePoolOfTheTarget() {
        pools.clear();
        backup.add(WEB).pool = SampleBackup.pool("ceph", Map.of(), Map.of());
        assertThat(texts(plan().obstacles())).contains("does not create the ceph pool local");

        pools.add(new StoragePool(Map.of(), "", "tank", "zfs", List.of(), "Created", List.of()));
        assertThat(targets()).containsExactly(new ImportTarget("default", "web", "tank", "m1"));
    }

    @Test
    void namesAClusterGroupThatIsGone() {
        backup.add(WEB.with("volatile.cluster.group", "gpu")).add(Guest.running("free").on("m1"));

        assertThat(plan().effects(scene.image()))
                .map(effect ->
                        effect.subject().name() + ": " + ENGLISH.text(effect.cause().reason()))
                .containsExactly("web: The group gpu does not exist here.");
    }

    @Test
    void saysThatAPoolHasNowhereToGo() {
        pools.clear();
        backup.add(WEB).pool = SampleBackup.pool("ceph", Map.of(), Map.of());
        mapping = new RestoreMapping(Map.of("local", "tank"), Map.of(), Map.of());

        assertThat(texts(plan().obstacles())).contains("the target offers no choice");
    }

    @Test
    void leavesAPendingPoolAlone() {
        pools.set(
                0,
                new StoragePool(Map.of(), "", "local", "dir", List.of(), "Pending", List.of("m1")));

        assertThat(texts(plan().obstacles())).contains("Finish it or delete it first");
    }

    @Test
    void movesAVolumeWithItsInstanceOffAnEvacuatedMember() {
        backup.add(WEB).add(DB).volume("data", "m2").volume("unused", "m2");
        scene.status("Evacuated", "m2");
        selection = RestoreSelection.instance("", "db");

        assertThat(targets())
                .extracting(one -> one.name() + "@" + one.member())
                .containsExactly("data@m1", "db@m1");
    }

    @Test
    void isDoneInPartOnlyIfWhatItRestoredIsConfirmed() {
        backup.add(WEB).volume("data", "m2");
        scene.add(WEB);
        var plan = plan();
        var steps = new Outcome(true, List.of(plan.result()), Map.of(), Optional.empty());
        var unread =
                ResultFinding.notConfirmed(
                        Phrase.verbatim("data was not read."), Phrase.verbatim(""));

        var confirmed =
                plan.conclude(
                        steps, Optional.of(new ResultReport(List.of(), List.of(), List.of())));
        var findings = List.of(unread, ResultFinding.holds(Phrase.verbatim("logs exists.")));
        var unconfirmed =
                plan.conclude(steps, Optional.of(new ResultReport(findings, List.of(), List.of())));

        assertThat(confirmed.isPartial()).isTrue();
        assertThat(texts(confirmed.remarks()))
                .contains("From backup", "were restored: data. Not restored: web.");
        assertThat(unconfirmed.isPartial()).isFalse();
        assertThat(texts(unconfirmed.remarks()))
                .contains("data was not read.", "Not restored: web.")
                .doesNotContain("Restored", "were restored");
    }

    @Test
    void addsUpTheRoom() {
        backup.bytes = 60L << 30;
        backup.add(WEB).add(Guest.stopped("second").on("m1"));

        assertThat(texts(plan().cautions())).contains("may be too small");
        assertThat(omitted()).startsWith("second:").contains("will need at least 120");
    }

    @Test
    void leavesOutWhatTheTargetCannotRunOrAdmit() {
        scene.member("m1", "architecture", "x86_64").warning("m1", "Instance type not operational");
        project =
                Map.of(
                        "limits.instances",
                        "1",
                        "restricted",
                        "true",
                        "restricted.containers.lowlevel",
                        "allow",
                        "restricted.virtual-machines.lowlevel",
                        "allow");
        backup.add(Guest.stopped("arm").on("m1").architecture("aarch64"))
                .add(Guest.stopped("vm").on("m1").vm())
                .add(Guest.stopped("root").on("m1").with("security.privileged", "true"))
                .add(WEB)
                .add(Guest.stopped("extra").on("m1"));

        assertThat(targets()).extracting(ImportTarget::name).containsExactly("web");
        assertThat(omitted())
                .contains(
                        "aarch64",
                        "Virtual machines are not supported",
                        "restricted.containers.privilege",
                        "limits.instances");
    }

    @Test
    void needsTheRightToCreateAProject() {
        scene.restricted();
        backup.projects.add(new Project("shop", "", Map.of(), List.of()));

        assertThat(Planner.refusals(plan().footprint(), scene.image()))
                .extracting(Remark::headline)
                .containsExactly(Phrase.of("plan.forbidden"));
    }

    @Test
    void mapsNewProfilesAndKeepsExistingOnes() {
        var devices = Map.of("eth0", Map.of("type", "nic", "parent", "br0"));
        Stream.of("default", "lan")
                .forEach(name ->
                        backup.profiles.add(
                                new Profile(name, "", Map.of(), devices, List.of(), "default")));
        profiles.add(
                new Profile(
                        "default", "", Map.of("limits.cpu", "2"), Map.of(), List.of(), "default"));
        mapping = new RestoreMapping(Map.of(), Map.of("br0", "br7"), Map.of());

        assertThat(plan().steps()).singleElement().asString().contains("lan", "parent=br7");
        assertThat(texts(plan().cautions()))
                .contains("differs from the backup in: limits.cpu, eth0.");
    }

    @Test
    void refusesMistypedNames() {
        mapping = new RestoreMapping(Map.of("local", "typo"), Map.of(), Map.of("m9", "m1"));
        assertThat(texts(plan().obstacles()))
                .contains("local cannot go to typo", "m9 cannot be mapped");

        selection = RestoreSelection.project("typo");
        assertThat(texts(plan().obstacles())).contains("does not hold typo");
    }

    @Test
    void countsWhatAnIncompleteBackupLacksAsNotRestored() {
        backup.add(WEB)
                .omissions
                .add(new BackupOmission(BackupOmission.Reason.FAILED, "default/db", ""));
        assertThat(omitted()).contains("default/db");

        selection = RestoreSelection.instance("default", "web");
        assertThat(omitted()).isEmpty();
    }

    @Test
    void leavesOutOnlyAnIsoVolumeWhoseNameNoHeaderCarries() {
        backup.volume("disc\033", "m1", "iso").volume("disc ", "m1", "iso").volume("a\033b", "m1");

        assertThat(targets()).map(ImportTarget::name).containsExactly("a\033b");
        assertThat(omitted().lines()).hasSize(2).allMatch(line -> line.contains("another name"));
    }

    @Test
    void aRefusedProfileWithAVolumeStopsOnlyItsUsers() throws Exception {
        var disk = Map.of("type", "disk", "pool", "local", "source", "data", "path", "/data");
        backup.profiles.add(
                new Profile("default", "", Map.of(), Map.of("data", disk), List.of(), "default"));
        backup.profiles.add(new Profile("plain", "", Map.of(), Map.of(), List.of(), "default"));
        backup.volume("data", "m1").addInheriting(WEB).add(Guest.running("other").on("m1"));

        var plan = plan();

        assertThat(plan.essential()).map(Step::subject).containsExactly("plain");
        assertThat(task(plan, "other").profiles()).isEmpty();
        try (var script = Script.start();
                var server = script.client()) {
            script.answers("/1.0/profiles/default", "{\"devices\":{}}");
            assertThatThrownBy(() -> task(plan, "web").run(StepContext.detached(server)))
                    .hasMessageContaining("restore.item.needs");
        }
    }
}
