package dev.pileus.model.planfile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.backup.export.ExportRequest;
import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.briefing.Briefings;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.definitions.DefinitionChange;
import dev.pileus.model.definitions.DefinitionRequest;
import dev.pileus.model.definitions.VolumeChange;
import dev.pileus.model.definitions.VolumeListing;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.instances.PowerChange.Power;
import dev.pileus.model.members.MemberRequest;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PlanEffectsTest {
    private static final InstanceKey WEB = new InstanceKey("default", "web");
    private final Scene scene = Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3", "m4");

    @Test
    void stoppingAnEphemeralInstanceDeletesIt() {
        scene.add(Guest.running("tmp").on("m1").passing()).running("m1", "web");

        assertThat(
                        effects(
                                InstanceRequest.ChangePower.of(
                                        Power.STOP, scene.image().instances(), false)))
                .containsExactly(
                        "DATA_LOST tmp will be deleted Stopping deletes an ephemeral instance.",
                        "DOWN web stays stopped");
    }

    @Test
    void aRestartSaysWhichInstancesWillNotStartAgain() {
        String[] nic = {"type=nic", "network=br0", "ipv4.address=10.0.0.5"};
        scene.network("br0", "bridge")
                .running("m1", "db")
                .add(Guest.running("web").on("m1").device("eth0", nic));
        var restart =
                InstanceRequest.ChangePower.of(Power.RESTART, scene.image().instances(), false);
        assertThat(effects(restart)).containsExactly("RESTARTS db, web restart");

        scene.add(Guest.stopped("web-restored").on("m1").device("eth0", nic));

        assertThat(effects(restart))
                .satisfiesExactly(
                        line ->
                                assertThat(line)
                                        .startsWith("DOWN web stays stopped")
                                        .contains("web-restored has the address 10.0.0.5"),
                        line -> assertThat(line).isEqualTo("RESTARTS db restarts"));
    }

    @Test
    void aSnapshotsRestoreOrDeletionDoesNotDeleteItsInstance() {
        scene.running("m1", "web");

        assertThat(effects(new InstanceRequest.Revert(WEB, "s1")))
                .containsExactly(
                        "DATA_LOST web loses all changes since the snapshot",
                        "RESTARTS web restarts");
        assertThat(effects(new InstanceRequest.DeleteSnapshot(WEB, "s1")))
                .containsExactly("DATA_LOST web/s1 will be deleted");
    }

    @Test
    void aForcedRemovalAdvisesAStartOnlyIfNoRepairLeftTheMemberOut() {
        scene.running("m4", "web").status("Offline", "m4");
        var removal = new MemberRequest.Remove("m4");
        assertThat(effects(removal).getFirst())
                .contains("DATA_LOST web will be lost", "try starting");
        assertThat(effects(removal).getLast()).contains("left on m4 may be lost");

        scene.member("m4", "config", Map.of(OwnWork.LEFT_OUT, "m1"));
        assertThat(effects(removal).getFirst())
                .contains("web will be lost", "copy its pools")
                .doesNotContain("start");
    }

    @Test
    void aNewPoolErasesItsDisksAndAnExportOverwritesItsFile() {
        scene.running("m1", "web").extension("container_backup");
        var disks = Map.of("m1", Map.of("source", "/dev/sdb", "source.wipe", "true"));
        var pool =
                new DefinitionRequest(
                        DefinitionRequest.Kind.POOL,
                        "",
                        "new",
                        "zfs",
                        "",
                        Map.of(),
                        disks,
                        false,
                        List.of("m1:/dev/sdb"),
                        List.of());
        var export =
                new ExportRequest(
                        new Entity.Instance("default", "web"), Path.of("web.tar"), true, true);

        assertThat(effects(new DefinitionChange.Define(pool)))
                .containsExactly("DATA_LOST All data on m1:/dev/sdb is erased");
        assertThat(effects(export).getFirst()).matches("DATA_LOST .*web.tar is overwritten");
    }

    @Test
    void anEmptyMemberLosesNoData() {
        var image = scene.image();
        var facts = PlanFacts.of(image, "").with(new VolumeListing.All(), Optional.of(Map.of()));
        var plan = Planner.plan(new MemberRequest.Remove("m4"), facts);

        assertThat(plan.isDestructive()).isTrue();
        assertThat(Briefings.effects(plan, image))
                .contains("NOTE m4 holds no instances or volumes; its storage pools are deleted")
                .noneMatch(line -> line.startsWith("DATA_LOST"));
    }

    @Test
    void aRemovalHasTheEffectsOfItsEvacuation() {
        scene.running("m4", "web");

        assertThat(effects(new MemberRequest.Remove("m4")))
                .anyMatch(line -> line.matches("DATA_LOST .* m4 may be lost.*storage is deleted.*"))
                .anyMatch(line -> line.startsWith("RESTARTS web"));
    }

    @Test
    void namesAVolumeWithoutTheDefaultProject() {
        var own = VolumeChange.fresh("default", "data", "", "").on("node1");
        var shared = VolumeChange.fresh("team", "data", "", "");

        assertThat(DataIdentity.of("default", own).title()).isEqualTo("default/data · node1");
        assertThat(DataIdentity.of("ceph", shared).title()).isEqualTo("ceph/data (team)");
    }

    @Test
    void aForeignDestructivePlanIsRedAndHasAHeadline() {
        record Foreign(
                String key,
                List<Object> arguments,
                List<Step> steps,
                List<Remark> verdicts,
                boolean isDestructive)
                implements StepPlan {}
        var fine = new Remark(Tone.OK, Phrase.verbatim("All is well."));
        var plan =
                new Foreign("instances.delete.", List.of("web", 1), List.of(), List.of(fine), true);

        var briefing = Briefings.of(plan, scene.image());

        assertThat(briefing.tone()).isEqualTo(Tone.DANGER);
        assertThat(briefing.headline()).isEqualTo(Phrase.of("effect.undeclared"));
    }

    private List<String> effects(PlanRequest request) {
        var image = scene.image();
        return Briefings.effects(Planner.plan(request, PlanFacts.of(image, "")), image);
    }
}
