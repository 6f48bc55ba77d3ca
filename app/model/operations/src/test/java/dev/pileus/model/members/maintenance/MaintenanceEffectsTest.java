package dev.pileus.model.members.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.model.balance.moves.BalanceRequest;
import dev.pileus.model.balance.moves.BalanceRequest.Move;
import dev.pileus.model.balance.moves.BalanceRequest.Reason;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.briefing.Briefing;
import dev.pileus.model.change.briefing.Briefings;
import dev.pileus.model.change.briefing.PlanBriefings;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.cluster.ties.BridgeForwards;
import dev.pileus.model.cluster.ties.BridgeForwards.Bridge;
import dev.pileus.model.cluster.ties.BridgeForwards.Forward;
import dev.pileus.model.definitions.RsyncLosses;
import dev.pileus.model.definitions.VolumeChange;
import dev.pileus.model.definitions.VolumeListing;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.maintenance.MemberVerdict;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.members.MemberRequest;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Tone;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MaintenanceEffectsTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());
    private static final PlanRequest EVACUATE =
            new MemberRequest.Evacuate("m1", EvacuationMode.AUTOMATIC);
    private static final PlanRequest MOVE =
            new InstanceRequest.Move(List.of(new InstanceKey("default", "web")), "m2");
    private static final String RSYNC = "web may lose hard links and ACLs";

    private final Scene scene = cluster(Software.INCUS_NEWEST, "dir");

    @Test
    void tellsTheEvacuationOfTenContainersInNinetyWords() {
        scene.add(bridged("web", 5))
                .add(
                        bridged("db", 6)
                                .device(
                                        "data",
                                        "type=disk",
                                        "path=/data",
                                        "pool=local",
                                        "source=data"))
                .volumeInProfile("local", "data");
        IntStream.range(0, 8).forEach(number -> scene.add(bridged("app" + number, 10 + number)));

        var briefing = brief(EVACUATE, scene);

        var lines = lines(briefing);
        assertThat(lines)
                .contains(
                        "db stays stopped Disk “data” is a local volume.",
                        "192.0.2.10:80 stops answering The forward stays on m1.",
                        "Neighbours on br may lose contact Bridges are per member.")
                .anyMatch(line -> line.contains("Quorum"))
                .noneMatch(line -> line.contains("Something"));
        assertThat(lines).filteredOn(line -> line.endsWith("restart")).hasSize(1);
        assertThat(briefing.tone()).isEqualTo(Tone.CAUTION);
        var text = ENGLISH.text(briefing.headline()) + " " + String.join(" ", lines);
        assertThat(text).contains("1 instance and 1 port go down until the restore.");
        assertThat(text.split(" +")).as(text).hasSizeLessThanOrEqualTo(90);
    }

    @Test
    void theVerdictNamesAnOutageInPlaceOfAYes() {
        scene.add(guest("web")).add(guest("db").with(Instance.EVACUATE, "stop"));

        var verdict = verdict(scene);

        assertThat(ENGLISH.text(verdict.head().sentences()))
                .isEqualTo(
                        "Only with an outage. It must be evacuated first, and the evacuation does this:");
        assertThat(verdict.tone()).isEqualTo(Tone.CAUTION);
        assertThat(lines(verdict))
                .startsWith("db stays stopped cluster.evacuate is set to stop.", "web restarts");
    }

    @Test
    void aNoSaysThatItsEffectsAreThoseOfAnEvacuation() {
        var verdict = verdict(scene.add(guest("web")).status("Offline", "m3").silent("m3"));

        assertThat(ENGLISH.text(verdict.headline())).isEqualTo("No.");
        assertThat(lines(verdict)).containsSequence("An evacuation would do this:", "web restarts");
    }

    @Test
    void theVerdictIsRedIfTheEvacuationDeletesAnInstance() {
        var verdict = verdict(scene.add(guest("web").passing()));

        assertThat(ENGLISH.text(verdict.headline())).isEqualTo("Only with a loss of data.");
        assertThat(verdict.tone()).isEqualTo(Tone.DANGER);
    }

    @Test
    void theVerdictIsYesIfInstancesOnlyRestart() {
        var verdict = verdict(cluster(Software.INCUS_NEWEST, "zfs").add(guest("web")));

        assertThat(ENGLISH.text(verdict.headline())).isEqualTo("Yes, after evacuation.");
    }

    private static Briefing verdict(Scene cluster) {
        var image = cluster.image();
        return VerdictBriefings.of(MemberVerdict.of(image, "m1"), image, ENGLISH);
    }

    @Test
    void aForwardStaysDownUnlessARestoreFollows() {
        scene.add(bridged("web", 5));

        assertThat(line(EVACUATE, "192.0.2.10").kind()).contains(Effect.Kind.DOWN_UNTIL_RESTORE);
        assertThat(line(MOVE, "192.0.2.10").kind()).contains(Effect.Kind.DOWN);
        assertThat(line(new MemberRequest.Remove("m1"), "192.0.2.10").kind())
                .contains(Effect.Kind.DOWN);
    }

    @Test
    void aForcedRemovalPointsToAReplacementWhereOneIsPossible() {
        var remove = new MemberRequest.Remove("m3");
        scene.add(guest("web").on("m3"));
        assertThat(lines(brief(remove, scene))).noneMatch(line -> line.contains("plan replace"));

        scene.status("Offline", "m3").silent("m3");
        assertThat(lines(brief(remove, scene)).getFirst()).contains("web", "pileus plan replace");

        var microCloud =
                cluster(Software.LXD_6_9, "dir")
                        .config("user.microcloud", "2.1.1")
                        .status("Offline", "m3")
                        .silent("m3");
        assertThat(lines(brief(remove, microCloud)))
                .noneMatch(line -> line.contains("plan replace"));
    }

    @Test
    void aRefusedPlanListsOnlyItsObstacles() {
        var image = scene.add(guest("web")).status("Offline", "m2", "m3").image();
        var plan = Planner.plan(EVACUATE, PlanFacts.of(image, ""));

        var briefing = Briefings.of(plan, image);

        assertThat(plan.effects(image)).isNotEmpty();
        assertThat(ENGLISH.text(briefing.headline())).isEqualTo("This plan cannot run now.");
        assertThat(briefing.lines()).map(Briefing.Line::remark).isEqualTo(plan.obstacles());
    }

    @Test
    void namesThePortOfAProxy() {
        scene.add(
                guest("web")
                        .device(
                                "http",
                                "type=proxy",
                                "listen=tcp:0.0.0.0:8080",
                                "connect=tcp:127.0.0.1:80"));

        assertThat(line(MOVE, "0.0.0.0:8080 stops answering").grounds()).hasSize(1);
    }

    @Test
    void anEphemeralInstanceIsLost() {
        scene.add(guest("web").passing());

        assertThat(brief(EVACUATE, scene).worst()).contains(Effect.Kind.DATA_LOST);
        assertThat(lines(brief(EVACUATE, scene)))
                .filteredOn(line -> line.contains("web"))
                .hasSize(1);
    }

    @Test
    void aFailedStartIsOneLineWithItsCause() {
        scene.add(guest("web").with("security.protection.start", "true"));

        var line = line(EVACUATE, "web stays stopped");

        assertThat(line.kind()).contains(Effect.Kind.DOWN);
        assertThat(ENGLISH.text(line.remark().detail())).contains("security.protection.start");
        assertThat(line.remedy()).isEmpty();
    }

    @Test
    void offersAMoveOnlyToAnInstanceThatCanLeave() {
        scene.add(guest("web").with(Instance.EVACUATE, "stop"))
                .add(guest("db").device("gpu", "type=gpu"));

        assertThat(line(EVACUATE, "web stays").remedy().map(Effect.Remedy::request)).contains(MOVE);
        assertThat(line(EVACUATE, "db stays").remedy()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"stop, DOWN_UNTIL_RESTORE", "migrate, RESTARTS"})
    void aServiceIsDownAsLongAsItsReplicas(String action, Effect.Kind kind) {
        scene.add(guest("web").with(Instance.EVACUATE, action).with(ApartRules.KEY, "shop"));

        assertThat(line(EVACUATE, "The service shop is").kind()).contains(kind);
    }

    @Test
    void saysThatTheDatabaseNeedsTheMember() {
        scene.status("Offline", "m3");

        assertThat(ENGLISH.text(line(EVACUATE, "The database has less margin").remark().detail()))
                .contains("m1");
    }

    @ParameterizedTest
    @CsvSource({
        "INCUS_NEWEST, dir, true",
        "LXD_5_0, lvm, true",
        "INCUS_NEWEST, zfs, false",
        "INCUS_NEWEST, btrfs, false",
        "INCUS_NEWEST, ceph, false",
        "PILEUS, dir, false"
    })
    void warnsOfRsyncOnlyWhereNoArchiveIsPossibleAndMigrateIsSet(
            Software software, String driver, boolean warns) {
        var web = guest("web").with(Instance.EVACUATE, "migrate");
        var onOvn = web.device("eth0", "type=nic", "network=ovn");

        assertThat(warnsOfRsync(software, driver, onOvn)).containsOnly(warns);
        assertThat(warnsOfRsync(software, driver, web)).containsOnly(false);
    }

    private static List<Boolean> warnsOfRsync(Software software, String driver, Guest web) {
        var home =
                cluster(software, driver).network("ovn", "ovn").add(web).add(guest("machine").vm());
        var away =
                cluster(software, driver)
                        .network("ovn", "ovn")
                        .status("Evacuated", "m1")
                        .add(web.on("m2").with(Instance.EVACUATE_ORIGIN, "m1"));
        var move = new Move(new InstanceKey("default", "web"), "m1", "m2", false, Reason.MEMORY);
        return Stream.of(
                        brief(EVACUATE, home),
                        brief(MOVE, home),
                        brief(new MemberRequest.Remove("m1"), home),
                        brief(new BalanceRequest(List.of(move)), home),
                        brief(new MemberRequest.Restore("m1", RestoreMode.EVERYTHING, ""), away))
                .map(briefing -> lines(briefing).contains(RSYNC))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"zfs, false", "btrfs, true", "dir, true"})
    void aMoveToAPoolOfAnotherDriverUsesRsync(String driver, boolean warns) {
        var image =
                cluster(Software.INCUS_NEWEST, "zfs")
                        .pool("other", driver)
                        .add(guest("web"))
                        .image();

        assertThat(RsyncLosses.toPool(image, image.instances().getFirst(), "other").isPresent())
                .isEqualTo(warns);
    }

    @ParameterizedTest
    @CsvSource({"dir, filesystem, true", "lvm, block, false", "zfs, filesystem, false"})
    void aRemovalWarnsOfRsyncForItsVolumes(String driver, String content, boolean warns) {
        var image =
                cluster(Software.INCUS_NEWEST, driver)
                        .extension("cluster_internal_custom_volume_copy")
                        .image();
        var volume = VolumeChange.fresh("default", "data", "", content).on("m1");
        var plan =
                Planner.plan(
                        new MemberRequest.Remove("m1"),
                        PlanFacts.of(image, "")
                                .with(
                                        new VolumeListing.All(),
                                        Optional.of(Map.of("local", List.of(volume)))));

        var lines = lines(PlanBriefings.of(plan, plan.sheet(ENGLISH), List.of(), image, ENGLISH));

        assertThat(lines.contains("local/data · m1 may lose hard links and ACLs")).isEqualTo(warns);
    }

    private Briefing.Line line(PlanRequest request, String beginning) {
        var briefing = brief(request, scene);
        var found =
                briefing.lines().stream()
                        .filter(line ->
                                ENGLISH.text(line.remark().headline()).startsWith(beginning))
                        .toList();
        assertThat(found).as("%s", lines(briefing)).hasSize(1);
        return found.getFirst();
    }

    private static List<String> lines(Briefing briefing) {
        return briefing.lines().stream()
                .map(line -> ENGLISH.text(line.remark().sentences()))
                .toList();
    }

    private static Briefing brief(PlanRequest request, Scene cluster) {
        var forward = new Forward("m1", "192.0.2.10", "80/tcp", "10.0.0.5");
        var bridge = new Bridge(List.of(forward), Map.of(), false);
        var image = cluster.image().withObservation(new BridgeForwards(Map.of("br", bridge)));
        var plan = Planner.plan(request, PlanFacts.of(image, ""));
        return PlanBriefings.of(plan, plan.sheet(ENGLISH), List.of(), image, ENGLISH);
    }

    private static Scene cluster(Software software, String driver) {
        var cluster =
                Scene.of(software, "m1", "m2", "m3")
                        .extension("network_forward")
                        .pool("local", driver)
                        .network("br", "bridge");
        Stream.of("m1", "m2", "m3").forEach(name -> cluster.uses(name, 1, 1));
        return cluster;
    }

    private static Guest guest(String name) {
        return Guest.running(name).device("root", "type=disk", "path=/", "pool=local");
    }

    private static Guest bridged(String name, int host) {
        return guest(name).device("eth0", "type=nic", "network=br", "ipv4.address=10.0.0." + host);
    }
}
