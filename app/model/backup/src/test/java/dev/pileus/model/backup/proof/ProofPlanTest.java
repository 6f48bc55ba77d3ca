package dev.pileus.model.backup.proof;

import static dev.pileus.model.backup.proof.ProofSamples.instance;
import static dev.pileus.model.backup.proof.ProofSamples.volume;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.StoragePool;
import dev.pileus.model.archives.MemberUpload;
import dev.pileus.model.backup.restore.BackupChoice;
import dev.pileus.model.backup.restore.ImportTarget;
import dev.pileus.model.backup.restore.KeyTranslation;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupOmission;
import dev.pileus.model.backup.store.BackupOmission.Reason;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.backup.store.Capture;
import dev.pileus.model.backup.worth.BackupWorth;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ProofPlanTest {
    private static final BackupItem LIVE = instance(Guest.running("web").on("m1"));
    private static final BackupItem WEB = LIVE.read(Capture.of(Capture.Method.PAUSED), 0);
    private static final BackupItem DB =
            instance(
                    Guest.running("db")
                            .on("m2")
                            .with(ProofRequest.COMMAND_KEY, "own")
                            .device("data", "type=disk", "pool=local", "source=data/a", "path=/a"));
    private static final ScratchProject PROJECT = new ScratchProject("pileus-test-0", "me");

    private final List<BackupOmission> omissions = new ArrayList<>();
    private ProofRequest request = ProofRequest.EVERYTHING;

    @Test
    void attachesOnlyAScratchCopyOfItsOwnMembersVolume() {
        var own = volume("data", "m2");
        var trial = planner(DB, volume("data", "m1"), own).plan(DB);

        assertThat(trial.obstacle()).isEmpty();
        assertThat(trial.imports().keySet()).containsExactly(own, DB);
        assertThat(trial.imports().values())
                .extracting(one -> one.target())
                .containsExactly(
                        new ImportTarget("pileus-test-0", "pileus-test-0-0", "spare", "m1"),
                        new ImportTarget("pileus-test-0", "db", "spare", "m1"));
        assertThat(trial.definition().devices().get("data"))
                .containsEntry("source", "pileus-test-0-0/a")
                .containsEntry("pool", "spare");
    }

    @Test
    void cannotProveAnInstanceWithoutItsVolumeUnlessThatIsAnUnexportedIso() {
        assertThat(planner(DB, volume("data", "m1")).plan(DB).findings())
                .contains(Remark.danger("proof.volume.missing", "data"));

        omissions.add(new BackupOmission(Reason.ISO, "default/local/data@m2", ""));
        assertThat(planner(DB).plan(DB).obstacle()).isEmpty();
    }

    @Test
    void cannotProveAnArchiveThatMayLackFiles() {
        omissions.add(new BackupOmission(Reason.DELETED, "default/web", ""));

        assertThat(planner(WEB).plan(WEB).findings())
                .contains(Remark.danger("proof.lacksFiles", Phrase.verbatim("default/web")));
    }

    @Test
    void prefersTheGivenCommandToTheInstancesOwn() {
        assertThat(planner(DB).plan(DB).command()).isEqualTo("own");

        request = new ProofRequest(request.scope(), "given", request.limit(), "", "", false);
        assertThat(planner(DB).plan(DB).command()).isEqualTo("given");
    }

    @Test
    void failsForWhatWasAskedForAndIsNotInTheBackup() {
        assertThat(plan(List.of()).leavesOut()).isFalse();
        assertThat(plan(List.of("web", "typo")).leavesOut()).isTrue();
        assertThat(plan(List.of("typo")).obstacles()).isNotEmpty();

        omissions.add(new BackupOmission(Reason.FAILED, "default/mail", ""));
        assertThat(plan(List.of()).leavesOut()).isTrue();
        assertThat(plan(List.of("web")).leavesOut()).isFalse();
    }

    @Test
    void needsACheckOnlyForAnArchiveThatWasReadWhileRunning() {
        var ready = instance(Guest.running("web").with("user.pileus.readiness.command", "true"));

        assertThat(planner(LIVE).plan(LIVE).needsCheck()).isTrue();
        assertThat(planner(ready).plan(ready).needsCheck()).isTrue();
        assertThat(planner(WEB).plan(WEB).needsCheck()).isFalse();
        assertThat(planner(DB).plan(DB).needsCheck()).isFalse();
    }

    @Test
    void refusesAMemberOrPoolThatTheTargetLacks() {
        request = new ProofRequest(request.scope(), "", request.limit(), "none", "", false);
        assertThat(planner(WEB).obstacles()).hasSize(1);

        request = new ProofRequest(request.scope(), "", request.limit(), "", "m9", false);
        assertThat(planner(WEB).obstacles()).hasSize(1);
    }

    @Test
    void startsNoInstanceWhoseDevicesOrKeysDiffer() {
        var wanted = planner(WEB).plan(WEB).definition();
        var nic = instance(Guest.running("web").device("eth0", "type=nic", "network=br0"));

        assertThat(Isolation.holds(wanted, wanted)).isTrue();
        assertThat(Isolation.holds(wanted, planner(nic).plan(nic).source())).isFalse();
    }

    @Test
    void countsPassedChecksOnlyIfThereAreAny() {
        var english = new Messages(Language.ENGLISH, Clock.systemUTC());

        assertThat(english.text("proof.counts", 0, 2, 0))
                .isEqualTo("Only started: 2. Failed or not tested: 0.");
        assertThat(english.text("proof.counts", 3, 2, 0))
                .isEqualTo("Check passed: 3. Only started: 2. Failed or not tested: 0.");
    }

    private ProofPlan plan(List<String> names) {
        var scope = new BackupScope(List.of(), names);
        request = new ProofRequest(scope, "", request.limit(), "", "", false);
        var owner = new ScratchOwner(Path.of("unused"), "cluster", "me");
        return new ProofPlan(planner(WEB), owner, InstantSource.fixed(Instant.EPOCH));
    }

    /// Plans for a target that has only the member `m1` and the pool `spare`.
    private TrialPlanner planner(BackupItem... items) {
        var base = Scene.of(Software.INCUS_NEWEST, "m1").image();
        var pool = new StoragePool(Map.of(), "", "spare", "dir", List.of(), "Created", List.of());
        var definitions =
                new ClusterDefinitions(
                        List.of(pool), List.of(), List.of(), Map.of(), List.of(), List.of());
        var image =
                new ClusterImage(
                        base.takenAt(),
                        base.link(),
                        base.server(),
                        base.cluster(),
                        base.members(),
                        base.groups(),
                        base.instances(),
                        base.operations(),
                        base.warnings(),
                        base.certificates(),
                        base.unread(),
                        definitions,
                        Set.of(),
                        base.observations());
        var backup = ProofSamples.backup(Instant.EPOCH, omissions, items);
        return new TrialPlanner(
                BackupChoice.of(backup, InstantSource.system(), _ -> BackupWorth.UNTESTED),
                List.of(),
                request,
                PROJECT,
                image,
                Map.of(),
                KeyTranslation.NONE,
                _ -> MemberUpload.DIRECT);
    }
}
