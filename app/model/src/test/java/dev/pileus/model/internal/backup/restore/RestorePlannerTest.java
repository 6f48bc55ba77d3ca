package dev.pileus.model.internal.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.Json;
import dev.pileus.api.Network;
import dev.pileus.api.Profile;
import dev.pileus.api.Project;
import dev.pileus.api.Server;
import dev.pileus.api.StoragePool;
import dev.pileus.model.actions.Script;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.StepPlan.Step;
import dev.pileus.model.internal.backup.store.BackupDefinitions.PerMember;
import dev.pileus.model.internal.backup.store.BackupItem;
import dev.pileus.model.internal.backup.store.BackupOmission;
import dev.pileus.model.internal.briefing.PlanEffects;
import dev.pileus.model.internal.planning.Planner;
import dev.pileus.model.internal.readback.ResultFinding;
import dev.pileus.model.internal.readback.ResultReport;
import dev.pileus.model.internal.steps.RunResult;
import dev.pileus.model.plan.Guest;
import dev.pileus.model.plan.Scene;
import dev.pileus.model.plan.Software;
import dev.pileus.model.store.ClusterDefinitions;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.Entity;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class RestorePlannerTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());
    private static final Guest WEB = Guest.running("web").on("m1");
    private static final Guest DB =
            Guest.running("db")
                    .on("m2")
                    .device("data", "type=disk", "pool=local", "source=data", "path=/data");

    private final SampleBackup backup = new SampleBackup();
    private final Scene scene =
            Scene.of(Software.INCUS_NEWEST, "m1", "m2").uses("m1", 1, 900).uses("m2", 1, 900);

    private final List<StoragePool> pools = new ArrayList<>(List.of(backup.pool.definition()));
    private final List<Network> networks = new ArrayList<>();
    private final List<Profile> profiles = new ArrayList<>();
    private Map<String, String> project = Map.of();
    private RestoreSelection selection = RestoreSelection.EVERYTHING;
    private RestoreMapping mapping = RestoreMapping.NONE;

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

        assertThat(PlanEffects.of(plan(), scene.image()))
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
    void neverAttachesTheNamesakeOfAnotherMember() {
        backup.add(DB).volume("data", "m2").volume("data", "m1");
        backup.presentVolumes.add(new Entity.Volume("local", "default", "data", "m1"));
        scene.status("Evacuated", "m2");

        assertThat(omitted()).contains("db: It needs data");
    }

    @Test
    void trustsOnlyAVolumeWhoseImportWasSeenToEnd() {
        backup.add(DB).volume("data", "m2");
        var target = new ImportTarget("default", "data", "local", "m2");
        var object = ApiObject.of(BackupItem.Kind.VOLUME, target);
        backup.presentVolumes.add(target.volume());

        backup.earlier.put(object, new RestoreJournal.Entry(1, object, "data", false, ""));
        assertThat(omitted()).contains("may lack files", "db: It needs data");
        backup.earlier.put(
                object, new RestoreJournal.Entry(1, object, "another archive", true, ""));
        assertThat(omitted()).contains("data: The name is taken");
        assertThat(texts(plan().cautions())).contains("filled data from another backup");
        backup.earlier.put(
                object, new RestoreJournal.Entry(1, object, "another archive", false, ""));
        assertThat(texts(plan().cautions()))
                .contains("data was interrupted", "rename")
                .doesNotContain("from another backup", "delete that volume");
        backup.earlier.put(object, new RestoreJournal.Entry(1, object, "data", true, ""));
        assertThat(targets()).extracting(ImportTarget::name).containsExactly("db");
        assertThat(plan().acknowledgement()).isEmpty();
    }

    @Test
    void saysWhatToDoAboutANamesakeOnASilentMember() {
        backup.add(WEB);
        scene.add(WEB.on("m2")).status("Offline", "m2").silent("m2");

        assertThat(texts(plan().cautions()))
                .contains("exist on m2", "may still run there: web", "replace or remove");
    }

    @Test
    void isDoneInPartOnlyIfWhatItRestoredIsConfirmed() {
        backup.add(WEB).volume("data", "m2");
        scene.add(WEB);
        var plan = plan();
        var steps =
                new PlannedChange.Outcome(true, List.of(plan.result()), Map.of(), Optional.empty());
        var unread =
                ResultFinding.notConfirmed(
                        Phrase.verbatim("data was not read."), Phrase.verbatim(""));

        var confirmed =
                plan.conclude(
                        steps, Optional.of(new ResultReport(List.of(), List.of(), List.of())));
        var findings = List.of(unread, ResultFinding.holds(Phrase.verbatim("logs exists.")));
        var unconfirmed =
                plan.conclude(steps, Optional.of(new ResultReport(findings, List.of(), List.of())));

        assertThat(RunResult.of(confirmed).isPartial()).isTrue();
        assertThat(texts(confirmed.remarks()))
                .contains("From backup", "were restored: data. Not restored: web.");
        assertThat(RunResult.of(unconfirmed).isPartial()).isFalse();
        assertThat(texts(unconfirmed.remarks()))
                .contains("data was not read.", "Not restored: web.")
                .doesNotContain("Restored", "were restored");
    }

    @Test
    void warnsOfDuplicateAddressesPortsAndSubnets() {
        UnaryOperator<Guest> wired =
                guest ->
                        guest.with("volatile.eth0.hwaddr", "00:16:3e:00:00:01")
                                .device("eth0", "type=nic", "network=br0", "ipv4.address=10.0.0.5")
                                .device("http", "type=proxy", "listen=tcp:0.0.0.0:80");
        backup.add(wired.apply(WEB)).networks.add(new PerMember<>(bridge("br1"), Map.of()));
        scene.add(wired.apply(Guest.running("renamed").on("m1")));
        networks.add(bridge("br0"));

        assertThat(texts(plan().cautions()))
                .contains(
                        "00:16:3e:00:00:01, which renamed",
                        "10.0.0.5, which renamed",
                        "refuse to start either",
                        "tcp:0.0.0.0:80, as renamed",
                        "overlaps that of br0");
    }

    @Test
    void attachesAVolumeThatTheExistingProfileLacks() {
        backup.addInheriting(DB).volume("data", "m2");
        profiles.add(new Profile("default", "", Map.of(), Map.of(), List.of(), "default"));

        assertThat(texts(plan().cautions())).contains("db will get its own device data");
        assertThat(plan().acknowledgement()).isEmpty();
    }

    @Test
    void asksBeforeAnExistingProfileAttachesALiveVolume() {
        backup.addInheriting(DB).volume("data", "m2");
        backup.presentVolumes.add(new Entity.Volume("local", "default", "live", "m2"));
        var disk = Map.of("type", "disk", "pool", "local", "source", "live", "path", "/data");
        profiles.add(
                new Profile("default", "", Map.of(), Map.of("new", disk), List.of(), "default"));

        assertThat(texts(plan().cautions()))
                .contains("existing volume live")
                .doesNotContain("own device");
        assertThat(plan().acknowledgement()).isPresent();
    }

    @Test
    void warnsOfDisksOutsideThePoolsThatAreInUse() {
        UnaryOperator<Guest> attached =
                guest ->
                        guest.device("a", "type=disk", "source=/srv")
                                .device("b", "type=disk", "source=ceph:rbd/x");
        backup.add(attached.apply(WEB)).add(attached.apply(Guest.stopped("far").on("m2")));
        assertThat(texts(plan().cautions()))
                .contains("web will attach ceph:rbd/x")
                .doesNotContain("uses too");

        scene.add(attached.apply(Guest.running("live").on("m1")));
        assertThat(texts(plan().cautions()))
                .contains(
                        "web will be able to write to /srv, which live",
                        "far will need /srv",
                        "far will be able to write to ceph:rbd/x, which live");
    }

    @Test
    void leavesOutAStaticAddressThatTheExistingNetworkCannotLease() {
        networks.add(bridge("br0"));
        var address = "ipv4.address=10.7.0.5";
        backup.add(WEB.device("eth0", "type=nic", "network=br0", address))
                .add(
                        Guest.stopped("routed")
                                .on("m1")
                                .device(
                                        "eth0",
                                        "type=nic",
                                        "nictype=routed",
                                        "parent=br0",
                                        address));

        assertThat(omitted()).startsWith("web: The address 10.7.0.5 is outside network br0");
        assertThat(targets()).extracting(ImportTarget::name).containsExactly("routed");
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
            assertThatThrownBy(() -> task(plan, "web").run(server, _ -> {}))
                    .hasMessageContaining("restore.item.needs");
        }
    }

    private BackupRestorePlan plan() {
        var base = scene.image();
        ObjectNode server = Json.mapper().valueToTree(base.server());
        var drivers =
                server.withObjectProperty("environment").putArray("storage_supported_drivers");
        Stream.of("dir", "zfs", "ceph").forEach(name -> drivers.addObject().put("Name", name));
        var definitions =
                new ClusterDefinitions(
                        pools,
                        networks,
                        List.of(),
                        Map.of(),
                        profiles,
                        List.of(new Project("default", "", project, List.of())));
        return backup.plan(
                new ClusterImage(
                        base.takenAt(),
                        base.link(),
                        Json.mapper().treeToValue(server, Server.class),
                        base.cluster(),
                        base.members(),
                        base.groups(),
                        base.instances(),
                        base.operations(),
                        base.warnings(),
                        base.certificates(),
                        base.unread(),
                        definitions),
                selection,
                mapping);
    }

    private List<ImportTarget> targets() {
        return plan().steps().stream()
                .map(step -> ((ArchiveTask) step.task()).upload().target())
                .toList();
    }

    private String omitted() {
        return plan().omitted().stream()
                .map(one -> ENGLISH.text(one.sentence()))
                .collect(Collectors.joining("\n"));
    }

    private static String texts(List<Remark> remarks) {
        return remarks.stream()
                .map(one -> ENGLISH.text(one.sentences()))
                .collect(Collectors.joining("\n"));
    }

    private static Network bridge(String name) {
        return new Network(
                Map.of("ipv4.address", "10.0.0.1/24"),
                "",
                name,
                "bridge",
                List.of(),
                true,
                "Created",
                List.of(),
                "default");
    }

    private static ArchiveTask task(BackupRestorePlan plan, String subject) {
        var found = plan.steps().stream().filter(step -> step.subject().equals(subject));
        return (ArchiveTask) found.findFirst().orElseThrow().task();
    }
}
