package dev.pileus.model.instances.move;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.state.Availability;
import dev.pileus.model.cluster.state.Availability.Kind;
import dev.pileus.model.cluster.state.Availability.State;
import dev.pileus.model.cluster.state.MeasuredUsage;
import dev.pileus.model.cluster.state.StoredBackups;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.forecast.UserImpact;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.maintenance.InstanceForecast;
import dev.pileus.model.forecast.maintenance.JointEvacuation;
import dev.pileus.model.forecast.maintenance.MemberVerdict;
import dev.pileus.model.forecast.maintenance.RestoreForecast;
import dev.pileus.model.forecast.placement.ScriptletSetup;
import dev.pileus.model.forecast.start.ArrivalMode;
import dev.pileus.model.forecast.start.StartForecast;
import dev.pileus.model.forecast.start.StartRisk;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.members.MemberRequest;
import dev.pileus.model.members.maintenance.MaintenanceEffects;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartForecastTest {
    private static final InstanceKey DB = new InstanceKey("default", "db");

    /// The first instance that leaves m1 goes to m2.
    private final Scene scene = cluster(Software.INCUS_NEWEST);

    @Test
    void aHealthyClusterThatIsOverHalfFullGetsNoAlarm() {
        List.of("m1", "m2", "m3").forEach(name -> scene.uses(name, 70, 550));
        IntStream.range(0, 20).forEach(i -> scene.add(guest("c" + i)));

        assertThat(evacuation(scene.image()).cautions()).isEmpty();
        assertThat(evacuation(scene.image()).risks()).isEmpty();
    }

    @Test
    void memoryIsCheckedOnTheMemberWithTheFewestInstances() {
        scene.add(guest("db").vm().with("limits.memory", "32GiB"));
        assertThat(risks(scene.uses("m3", 126, 1).image())).isEmpty();

        var image = scene.uses("m2", 126, 1).uses("m3", 28, 1).image();

        assertThat(risks(image)).containsExactly("POSSIBLE memory [m2]");
        assertThat(impacts(image)).containsExactly(UserImpact.NOT_PREDICTABLE);
    }

    @Test
    void instancesWithSeveralPossibleTargetsAreSpread() {
        IntStream.range(0, 10)
                .forEach(i ->
                        scene.add(
                                guest("vm" + i)
                                        .vm()
                                        .with("limits.memory", "4GiB")
                                        .in("p" + i % 2)));

        assertThat(risks(scene.uses("m2", 104, 1).uses("m3", 104, 1).image())).isEmpty();
        assertThat(risks(scene.uses("m2", 116, 1).image())).containsExactly("POSSIBLE memory [m2]");
    }

    @Test
    void membersThatLeaveTogetherShareTheirTarget() {
        scene.add(guest("a").vm().with("limits.memory", "80GiB"))
                .add(guest("b").vm().with("limits.memory", "80GiB").on("m3"));

        assertThat(risks(scene.image())).isEmpty();
        assertThat(
                        describe(
                                JointEvacuation.risks(
                                        scene.image(),
                                        EvacuationMode.AUTOMATIC,
                                        List.of("m1", "m3"))))
                .containsExactly("POSSIBLE memory [m2]");
    }

    @Test
    void aMeasurementReplacesTheShareOfTheSource() {
        var image = scene.add(guest("db")).uses("m1", 100, 600).uses("m2", 100, 700).image();

        assertThat(risks(image))
                .containsExactly("POSSIBLE roomEstimated [m2]", "POSSIBLE memory [m2]");
        assertThat(risks(measured(image, 2))).isEmpty();
        assertThat(risks(measured(image, 400))).containsExactly("POSSIBLE room [m2]");
    }

    @Test
    void aTargetWithoutFiguresIsNotTakenForEmpty() {
        var image =
                Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3")
                        .pool("local", "dir")
                        .uses("m1", 1, 1)
                        .add(guest("db"))
                        .image();

        assertThat(risks(image))
                .containsExactly("UNREAD roomUnread [m2]", "UNREAD memoryUnread [m2]");
    }

    @Test
    void aVolumeThatCannotGoWithItsInstanceRefusesEveryMove() {
        var image =
                scene.pool("p", "dir")
                        .volumeInProfile("p", "v")
                        .add(withVolume("required=true"))
                        .image();
        var facts = PlanFacts.of(image, "");

        assertThat(describe(evacuation(image).failures())).containsExactly("CERTAIN volume [m2]");
        assertThat(
                        new MemberRequest.Evacuate("m1", EvacuationMode.AUTOMATIC)
                                .draft(facts)
                                .obstacles())
                .singleElement()
                .asString()
                .contains("p/v");
        assertThat(new InstanceRequest.Move(List.of(DB), "m2").draft(facts).obstacles())
                .singleElement()
                .asString()
                .contains("p/v");
        assertThat(MemberVerdict.of(image, "m1").answer()).isEqualTo(MemberVerdict.Answer.NO);
    }

    @Test
    void theConsoleAvoidsATargetOnWhichTheStartFails() {
        var db = forced("type=proxy", "listen=tcp:0.0.0.0:80");
        var forecast = evacuation(scene.add(db).add(db.in("blue").on("m2")).image());

        assertThat(forecast.failures()).isEmpty();
        assertThat(forecast.arrivals()).containsOnlyKeys("m3");
    }

    @Test
    void aMoveIsTakenBackIfTheStartFailsOnEveryTarget() {
        var db = forced("type=proxy", "listen=tcp:0.0.0.0:80");
        var image = scene.add(db).add(db.in("blue").on("m2")).add(db.in("red").on("m3")).image();

        assertThat(impacts(evacuation(image))).containsExactly(UserImpact.LEFT_RUNNING);
        assertThat(MaintenanceEffects.of(evacuation(image), image))
                .filteredOn(effect -> effect.subject().equals(Affected.of(DB)))
                .extracting(Effect::kind)
                .containsExactly(Effect.Kind.RESTARTS);
    }

    @Test
    void anInstanceThatCanStartNowhereStaysStopped() {
        var image = scene.add(guest("db").with("security.protection.start", "true")).image();

        assertThat(impacts(evacuation(image))).containsExactly(UserImpact.STOPPED_BY_FAILURE);
    }

    @ParameterizedTest
    @CsvSource({
        "dir, required=true, v?target=m2, 0",
        "dir, source=v/sub, v?target=m2, 0",
        "dir, required=true, v?target=m20, 1",
        "dir, required=true, v?project=blue&target=m2, 1",
        "dir, required=false, v?target=m1, 0",
        "dir, dependent=true, v?target=m1, 0",
        "ceph, required=true, v, 0"
    })
    void aVolumeIsMissingOnlyIfItIsNeededAndNotThere(
            String driver, String key, String url, int risks) {
        scene.poolWith("p", driver, "/1.0/storage-pools/p/volumes/custom/" + url)
                .add(withVolume(key));

        assertThat(risks(scene.image())).hasSize(risks);
    }

    @ParameterizedTest
    @CsvSource({
        "INCUS_NEWEST, STOPPED_BY_FAILURE, RESTARTS",
        "INCUS_6_0_4, STOPPED_BY_FAILURE, STOPPED_BY_FAILURE",
        "LXD_6_9, STOPPED_BY_FAILURE, LEFT_RUNNING",
        "PILEUS, LEFT_RUNNING, RESTARTS"
    })
    void serversDifferInWhatFollowsAFailure(Software software, UserImpact own, UserImpact next) {
        var image =
                cluster(software)
                        .pool("p", "dir")
                        .add(withVolume("required=true"))
                        .add(guest("web"))
                        .image();

        assertThat(impacts(image)).containsExactly(own, next);
    }

    @ParameterizedTest
    @CsvSource({
        "POOL, '', local, UNAVAILABLE, CERTAIN pool",
        "POOL, '', local, UNKNOWN, UNREAD statusUnread",
        "NETWORK, default, lan, UNAVAILABLE, CERTAIN network",
        "NETWORK, default, lan, MISSING, CERTAIN networkParent",
        "QEMU, '', '', MISSING, CERTAIN qemu"
    })
    void whatIsUnavailableCountsOnlyOnTheTarget(
            Kind kind, String project, String name, State state, String risk) {
        var image =
                scene.network("lan", "macvlan")
                        .add(guest("db").vm().device("eth0", "type=nic", "network=lan"))
                        .image();

        assertThat(risks(observed(image, new Availability.Item("m2", kind, project, name), state)))
                .containsExactly(risk + " [m2]");
        assertThat(risks(observed(image, new Availability.Item("m3", kind, project, name), state)))
                .isEmpty();
    }

    @Test
    void aWarningWhoseSubjectIsUnreadPromisesNoRestart() {
        var image = scene.add(guest("db")).warning("m2", Availability.POOL_WARNING).image();

        assertThat(impacts(image)).containsExactly(UserImpact.NOT_PREDICTABLE);
    }

    @Test
    void aHostInterfaceIsInDoubtUntilItWasSeen() {
        var image = scene.add(forced("type=nic", "nictype=bridged", "parent=br0")).image();
        var item = new Availability.Item("m2", Kind.INTERFACE, "", "br0");

        assertThat(risks(image)).containsExactly("POSSIBLE hostDevice [m2]");
        assertThat(risks(observed(image, item, State.AVAILABLE))).isEmpty();
        assertThat(risks(observed(image, item, State.MISSING)))
                .containsExactly("CERTAIN interface [m2]");
    }

    @Test
    void aMissingBridgeCountsUnlessARestoreBringsItUp() {
        var db = guest("db").device("eth0", "type=nic", "network=lan");
        scene.network("lan", "bridge").add(db);
        var item = new Availability.Item("m2", Kind.INTERFACE, "", "lan");
        assertThat(risks(observed(scene.image(), item, State.MISSING)))
                .containsExactly("CERTAIN interface [m2]");

        var evacuated = observed(scene.status("Evacuated", "m2").image(), item, State.MISSING);
        var restore = new StartForecast(evacuated);
        restore.add(evacuated.instances().getFirst(), List.of("m2"), ArrivalMode.STARTED);

        assertThat(restore.risks()).isEmpty();
    }

    @Test
    void aHostPathIsInDoubtUnlessAnotherInstanceUsesItThere() {
        var db = forced("type=disk", "source=/srv", "path=/srv");

        assertThat(risks(scene.add(db).image())).containsExactly("POSSIBLE hostDevice [m2]");
        assertThat(risks(scene.add(db.in("blue").on("m2")).image())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"bridged, AFTER_EVACUATION", "physical, UNKNOWN"})
    void aRunningInstanceProvesAnInterfaceThatItShares(String type, MemberVerdict.Answer answer) {
        var db = forced("type=nic", "nictype=" + type, "parent=br0");
        assertThat(verdict(scene.add(db).add(db.in("blue").on("m2")))).isEqualTo(answer);
    }

    @Test
    void onlyARiskOnItsTargetMakesTheVerdictUnknown() {
        scene.add(guest("db").vm().with("limits.memory", "32GiB"));
        assertThat(verdict(scene.uses("m3", 126, 1)))
                .isEqualTo(MemberVerdict.Answer.AFTER_EVACUATION);
        var image = scene.uses("m2", 126, 1).image();
        assertThat(verdict(scene)).isEqualTo(MemberVerdict.Answer.UNKNOWN);
        assertThat(MemberVerdict.of(image, "m1").risks())
                .contains(evacuation(image).risks().getFirst());
    }

    @Test
    void unreadWarningsMayHideAnUnavailablePool() {
        scene.unread(UnreadPart.Part.WARNINGS, "database is locked");
        assertThat(verdict(scene)).isEqualTo(MemberVerdict.Answer.NOW);
        assertThat(verdict(scene.add(guest("db")))).isEqualTo(MemberVerdict.Answer.UNKNOWN);
    }

    @Test
    void aContainerOfUnknownMemoryIsNotTakenToFit() {
        var unread = Scene.of(Software.INCUS_NEWEST, "m1", "m2").uses("m2", 126, 1);
        assertThat(risks(unread.add(guest("db")).image())).containsExactly("UNREAD useUnread [m2]");

        var limited = Scene.of(Software.INCUS_NEWEST, "m1", "m2").uses("m2", 126, 1);
        assertThat(risks(limited.add(guest("db").with("limits.memory", "8GiB")).image()))
                .containsExactly("POSSIBLE memory [m2]");
    }

    @Test
    void aSourceWithoutFiguresDoesNotExcuseItsTarget() {
        var partly =
                Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3").uses("m3", 1, 1).add(guest("db"));
        assertThat(risks(partly.image())).containsExactly("UNREAD memoryUnread [m2]");
    }

    @ParameterizedTest
    @CsvSource({
        "tcp:192.0.2.1:80, UNKNOWN",
        "tcp:127.0.0.1:80, AFTER_EVACUATION",
        "udp:[::]:53, AFTER_EVACUATION",
        "unix:@web, AFTER_EVACUATION"
    })
    void aProxyMayListenOnAnAddressThatItsTargetLacks(String listen, MemberVerdict.Answer answer) {
        assertThat(verdict(scene.add(forced("type=proxy", "listen=" + listen)))).isEqualTo(answer);
    }

    @ParameterizedTest
    @CsvSource({
        "'tcp:0.0.0.0:443,80', 1",
        "tcp:0.0.0.0:70-90, 1",
        "tcp:192.0.2.2:80, 1",
        "tcp:0.0.0.0:81-90, 0",
        "udp:0.0.0.0:80, 0"
    })
    void listenAddressesConflictIfTheyOverlap(String taken, int risks) {
        scene.add(forced("type=proxy", "listen=tcp:0.0.0.0:80"))
                .add(forced("type=proxy", "listen=" + taken).in("blue").on("m2"));
        assertThat(risks(scene.image())).hasSize(risks);
    }

    @Test
    void aListenAddressCanBeTaken() {
        var db = forced("type=proxy", "listen=tcp:0.0.0.0:80");

        assertThat(risks(scene.add(db).image())).isEmpty();
        assertThat(risks(scene.add(db.in("blue").on("m2")).image()))
                .containsExactly("CERTAIN port [m2]");
    }

    @Test
    void aSettingThatPreventsAStartMattersOnlyToARunningInstance() {
        var key = "security.protection.start";

        assertThat(risks(scene.add(Guest.stopped("idle").with(key, "true")).image())).isEmpty();
        assertThat(risks(scene.add(guest("db").with(key, "true")).image()))
                .containsExactly("CERTAIN setting [m2]");
    }

    @Test
    void aMoveChecksTheArchitecture() {
        var image = scene.member("m2", "architecture", "aarch64").add(guest("db")).image();

        assertThat(
                        InstanceMove.of(
                                        image,
                                        List.of(DB),
                                        "m2",
                                        new StockCommands(image.server().product(), ""))
                                .cautions())
                .extracting(Remark::detail)
                .containsExactly(Phrase.of("plan.start.architecture", "x86_64"));
    }

    @Test
    void aRestoreChecksWhatStartsAndWhatReturns() {
        scene.status("Evacuated", "m1")
                .add(guest("db").on("m2").with(Instance.EVACUATE_ORIGIN, "m1"))
                .add(
                        Guest.stopped("idle")
                                .with(Instance.LAST_POWER, "RUNNING")
                                .with("security.protection.start", "true"));
        var image = scene.image().withObservation(new StoredBackups(Map.of(DB, 1), Map.of()));

        var plan = RestoreForecast.of(image, "m1", RestoreMode.EVERYTHING);

        assertThat(describe(plan.failures()))
                .containsExactly("CERTAIN setting [m1]", "CERTAIN backups [m1]");
        assertThat(plan.returning().getFirst().meanwhile()).isEqualTo(UserImpact.LEFT_RUNNING);
        assertThat(RestoreForecast.of(image, "m1", RestoreMode.SKIP).failures()).isEmpty();
    }

    private static Scene cluster(Software software) {
        var cluster = Scene.of(software, "m1", "m2", "m3").pool("local", "dir").stopped("m3", "x");
        List.of("m1", "m2", "m3")
                .forEach(name ->
                        cluster.uses(name, 1, 1).member(name, "url", "https://" + name + ":8443"));
        return cluster;
    }

    private static Guest guest(String name) {
        return Guest.running(name).device("root", "type=disk", "path=/", "pool=local");
    }

    private static Guest forced(String... device) {
        return guest("db").with(Instance.EVACUATE, "migrate").device("extra", device);
    }

    private static Guest withVolume(String key) {
        return forced("type=disk", "pool=p", "source=v", "path=/v", key);
    }

    private static ClusterImage measured(ClusterImage image, long diskGib) {
        return image.withObservation(
                new MeasuredUsage(
                        Map.of(
                                DB,
                                new MeasuredUsage.Sample(Instant.EPOCH, 1L << 30, diskGib << 30))));
    }

    private static ClusterImage observed(ClusterImage image, Availability.Item item, State state) {
        return image.withObservation(new Availability(Map.of(item, state)));
    }

    private static MemberVerdict.Answer verdict(Scene cluster) {
        return MemberVerdict.of(cluster.image(), "m1").answer();
    }

    private static EvacuationForecast evacuation(ClusterImage image) {
        return EvacuationForecast.of(image, "m1", EvacuationMode.AUTOMATIC);
    }

    private static List<UserImpact> impacts(ClusterImage image) {
        return impacts(byServer(image));
    }

    private static List<String> risks(ClusterImage image) {
        return describe(byServer(image).failures());
    }

    private static List<String> describe(List<StartRisk> risks) {
        return risks.stream()
                .map(one ->
                        "%s %s %s"
                                .formatted(
                                        one.cause().likelihood(),
                                        one.hazard().textKey().replace("plan.start.", ""),
                                        one.targets()))
                .toList();
    }

    /// The server does not avoid a target on which an instance fails.
    private static EvacuationForecast byServer(ClusterImage image) {
        return EvacuationForecast.under(image, "m1", ScriptletSetup.saved(image));
    }

    private static List<UserImpact> impacts(EvacuationForecast forecast) {
        return forecast.instances().stream().map(InstanceForecast::meanwhile).toList();
    }
}
