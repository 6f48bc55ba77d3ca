package dev.pileus.model.instances.move;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.ties.BridgeForwards;
import dev.pileus.model.cluster.ties.BridgeForwards.Bridge;
import dev.pileus.model.cluster.ties.BridgeForwards.Forward;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.forecast.UserImpact;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.maintenance.JointEvacuation;
import dev.pileus.model.forecast.maintenance.MaintenanceForecast;
import dev.pileus.model.forecast.maintenance.MemberVerdict;
import dev.pileus.model.forecast.maintenance.RestoreForecast;
import dev.pileus.model.forecast.start.IdRoom;
import dev.pileus.model.forecast.start.Outages;
import dev.pileus.model.forecast.start.StartRisk;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks what stays behind when an instance leaves m1, and what is in its way on m2.
class OutageForecastTest {
    private static final InstanceKey WEB = new InstanceKey("default", "web");
    private static final String STATIC = "ipv4.address=10.0.0.5";
    private static final Forward FORWARD = new Forward("m1", "192.0.2.1", "80/tcp", "10.0.0.5");
    private static final String LOST = "forward 192.0.2.1 80/tcp br m1";

    private final Scene scene = cluster(Software.INCUS_NEWEST, "m1", "m2");

    @Test
    void aForwardStaysBehindWithoutMakingTheEvacuationFail() {
        var three = cluster(Software.INCUS_NEWEST, "m1", "m2", "m3");
        var image = read(three.add(bridged("web", STATIC)), Map.of(), FORWARD);

        assertThat(evacuation(image)).containsExactly("CERTAIN SERVICE " + LOST);
        assertThat(Outages.announcesForward(move(image, WEB), "192.0.2.1")).isTrue();
        assertThat(Outages.announcesForward(move(image, WEB), "192.0.2.2")).isFalse();
        assertThat(move(read(three, Map.of()), WEB)).isEmpty();
        assertThat(plan(image).instances().getFirst().meanwhile()).isEqualTo(UserImpact.RESTARTS);
        assertThat(MemberVerdict.of(image, "m1").answer())
                .isEqualTo(MemberVerdict.Answer.AFTER_EVACUATION);
    }

    @Test
    void aDynamicAddressCountsOnceItIsKnown() {
        scene.add(bridged("web"));

        assertThat(evacuation(read(scene, Map.of(WEB, Set.of("10.0.0.5")), FORWARD)))
                .containsExactly("CERTAIN SERVICE " + LOST);
        assertThat(evacuation(read(scene, Map.of(WEB, Set.of("10.0.0.6")), FORWARD))).isEmpty();
        assertThat(evacuation(read(scene, Map.of(), FORWARD)))
                .containsExactly("UNREAD SERVICE " + LOST);
    }

    @Test
    void unreadForwardsAreUnknownUnlessTheyFollowTheInstance() {
        scene.network("ov", "ovn")
                .add(guest("db").device("eth0", "type=nic", "network=ov", STATIC));
        assertThat(evacuation(scene.image())).isEmpty();

        assertThat(evacuation(scene.add(bridged("web")).image()))
                .containsExactly("UNREAD SERVICE forwardsUnread br");
    }

    @Test
    void theSameForwardOnTheTargetIsNoLoss() {
        var twin = new Forward("m2", "192.0.2.1", "80/tcp", "10.0.0.5");

        assertThat(evacuation(read(scene.add(bridged("web", STATIC)), Map.of(), FORWARD, twin)))
                .isEmpty();
    }

    @Test
    void aStoppedInstanceLosesItsForwardOnlyInAMove() {
        var web = Guest.stopped("web").device("eth0", "type=nic", "network=br", STATIC);
        var image = read(scene.add(web), Map.of(), FORWARD);

        assertThat(evacuation(image)).isEmpty();
        assertThat(Outages.announcesForward(move(image, WEB), "192.0.2.1")).isTrue();
    }

    @Test
    void aRestoreLosesOnlyTheForwardsOfTheMemberThatItLeaves() {
        scene.status("Evacuated", "m1")
                .add(
                        bridged("web", STATIC, "ipv4.routes=198.51.100.0/24")
                                .on("m2")
                                .with(Instance.EVACUATE_ORIGIN, "m1"))
                .add(bridged("db", "ipv4.address=10.0.0.6").on("m2"));
        var interim = new Forward("m2", "192.0.2.2", "*", "10.0.0.5");

        assertThat(restore(read(scene, Map.of(), FORWARD))).isEmpty();
        assertThat(restore(read(scene, Map.of(), FORWARD, interim)))
                .containsExactly("CERTAIN SERVICE forward 192.0.2.2 * br m2");
    }

    @Test
    void neighboursMatterOnlyIfTheyPartOnSeparateBridges() {
        var db = new InstanceKey("default", "db");
        var image = read(scene.add(bridged("web")).add(bridged("db")), Map.of());
        var joined = new BridgeForwards(Map.of("br", new Bridge(List.of(), Map.of(), true)));

        assertThat(move(image, WEB)).singleElement().asString().contains("plan.outage.neighbours");
        assertThat(move(image, WEB, db)).isEmpty();
        assertThat(evacuation(image)).isEmpty();
        assertThat(move(image.withObservation(joined), WEB)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "type=proxy listen=tcp:0.0.0.0:80 nat=true, CERTAIN SERVICE proxy tcp:0.0.0.0:80 m1",
        "type=proxy bind=instance connect=unix:/run/db, POSSIBLE SERVICE connect unix:/run/db m1",
        "type=nic network=br ipv6.routes.external=fd00::/64, POSSIBLE SERVICE route fd00::/64 m1",
        "type=nic nictype=routed ipv4.address=192.0.2.9, POSSIBLE SERVICE route 192.0.2.9 m1",
        "type=quantum, POSSIBLE START unknownDevice x quantum",
        "type=nic nictype=radio, POSSIBLE START unknownDevice x nic_radio"
    })
    void namesWhatADeviceNeedsOfItsMember(String device, String risk) {
        scene.add(guest("web").device("x", device.split(" ")));

        assertThat(evacuation(read(scene, Map.of()))).containsExactly(risk);
    }

    @ParameterizedTest
    @CsvSource({
        "type=nic network=br ipv4.address=10.0.0.5, '', CERTAIN START address 10.0.0.5 db",
        "type=nic network=br ipv6.address=fd00::5, ipv6.address=FD00:0::5, CERTAIN START address fd00::5 db",
        "type=nic network=br hwaddr=02:00:00:00:00:0A, '', CERTAIN START address 02:00:00:00:00:0a db",
        "type=nic network=br host_name=veth0, '', CERTAIN START interface veth0 db",
        "type=nic network=br ipv4.routes=192.0.2.0/28, '', CERTAIN START route 192.0.2.0/28 db",
        "type=nic nictype=routed ipv4.address=192.0.2.9, '', CERTAIN START route 192.0.2.9/32 db",
        "type=nic nictype=physical parent=eth9, '', POSSIBLE START hardware eth9 db",
        "type=pci address=0000:01:00.0, '', POSSIBLE START hardware 0000:01:00.0 db",
        "type=proxy listen=unix:@web, '', CERTAIN START socket unix:@web db",
        "type=proxy listen=unix:/run/web, '', CERTAIN SERVICE socket_file unix:/run/web db",
        "type=proxy listen=tcp:0.0.0.0:80, listen=tcp:[::]:80, CERTAIN START port tcp:0.0.0.0:80",
        "type=proxy listen=tcp:0.0.0.0:80, nat=true, POSSIBLE SERVICE port tcp:0.0.0.0:80"
    })
    void findsWhatTheTargetAlreadyHas(String device, String difference, String risk) {
        scene.add(guest("web").device("x", device.split(" ")));
        assertThat(evacuation(read(scene, Map.of()))).doesNotContain(risk);

        scene.add(guest("db").on("m2").device("y", (device + " " + difference).split(" ")));
        assertThat(evacuation(read(scene, Map.of()))).contains(risk);
    }

    @Test
    void anAddressIsFreeOnAnotherVlan() {
        scene.add(bridged("web", STATIC)).add(bridged("db", STATIC, "vlan=2").on("m2"));

        assertThat(evacuation(read(scene, Map.of()))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"INCUS_NEWEST, START", "PILEUS, NEXT_START"})
    void aStoppedInstanceOfAnotherProjectHoldsItsAddress(Software software, String stage) {
        var idle =
                Guest.stopped("db")
                        .in("blue")
                        .on("m2")
                        .device("eth0", "type=nic", "network=br", STATIC);
        var both = cluster(software, "m1", "m2").add(bridged("web", STATIC)).add(idle);

        assertThat(evacuation(read(both, Map.of())))
                .containsExactly("CERTAIN " + stage + " address 10.0.0.5 db (blue)");
    }

    @ParameterizedTest
    @CsvSource({"true, CERTAIN", "false, POSSIBLE"})
    void aDnsNameIsUniqueAcrossProjects(boolean runs, String likelihood) {
        var other = runs ? Guest.running("web") : Guest.stopped("web");
        scene.add(bridged("web"))
                .add(other.in("blue").on("m2").device("eth0", "type=nic", "network=br"));

        assertThat(evacuation(read(scene, Map.of())))
                .containsExactly(likelihood + " START name web web (blue)");
    }

    @Test
    void arrivalsOfOneTurnConflictWithEachOther() {
        var three =
                cluster(Software.INCUS_NEWEST, "m1", "m2", "m3")
                        .add(bridged("web", STATIC))
                        .add(bridged("db", STATIC).on("m3"));

        assertThat(
                        describe(
                                JointEvacuation.risks(
                                        read(three, Map.of()),
                                        EvacuationMode.AUTOMATIC,
                                        List.of("m1", "m3"))
                                        .stream()))
                .containsExactly("CERTAIN START address 10.0.0.5 web");
    }

    @Test
    void aStaticAddressMayBeLeasedOnTheTarget() {
        var db = new InstanceKey("default", "db");
        scene.add(bridged("web", STATIC)).add(bridged("db").on("m2"));

        assertThat(evacuation(read(scene, Map.of(db, Set.of("10.0.0.5")))))
                .containsExactly("CERTAIN SERVICE lease 10.0.0.5 db");
        assertThat(evacuation(read(scene, Map.of(db, Set.of("10.0.0.6"))))).isEmpty();
        assertThat(evacuation(read(scene, Map.of())))
                .containsExactly("UNREAD SERVICE leasesUnread 10.0.0.5");
    }

    @Test
    void aProxyMayListenOnAForwardOfTheTarget() {
        scene.add(guest("web").device("x", "type=proxy", "listen=tcp:192.0.2.1:80"));

        assertThat(
                        evacuation(
                                read(
                                        scene,
                                        Map.of(),
                                        new Forward("m2", "192.0.2.1", "*", "10.0.0.9"))))
                .contains("POSSIBLE START forward 192.0.2.1");
    }

    @Test
    void aLocalVolumeOfTheSameNameHoldsOtherData() {
        scene.poolWith("p", "dir", "/1.0/storage-pools/p/volumes/custom/v?target=m2")
                .add(guest("web").device("v", "type=disk", "pool=p", "source=v", "path=/v"));

        assertThat(evacuation(scene.image())).containsExactly("CERTAIN SERVICE volume p/v");
    }

    @ParameterizedTest
    @CsvSource({"1065536, 1", "1131071, 1", "1131072, 0"})
    void isolatedContainersMustNotShareHostIds(String base, int risks) {
        scene.add(
                        guest("web")
                                .with("security.idmap.isolated", "true")
                                .with("volatile.idmap.base", "1065536"))
                .add(
                        guest("db")
                                .on("m2")
                                .with("security.idmap.isolated", "true")
                                .with("volatile.idmap.base", base));

        assertThat(evacuation(scene.image())).hasSize(risks);
    }

    @ParameterizedTest
    @CsvSource({"true, 131071, 1", "true, 131072, 0", "false, 65536, 0", "false, 65535, 1"})
    void aTargetNeedsEnoughIds(String isolated, long ids, int risks) {
        scene.add(guest("web").with("security.idmap.isolated", isolated));
        var image = scene.image().withObservation(new IdRoom(Map.of("m2", ids)));

        assertThat(evacuation(image))
                .hasSize(risks)
                .allMatch(risk -> risk.startsWith("CERTAIN START idRange"));
    }

    private static Scene cluster(Software software, String... members) {
        var cluster =
                Scene.of(software, members)
                        .extension("network_forward")
                        .pool("local", "dir")
                        .network("br", "bridge");
        Stream.of(members)
                .forEach(name ->
                        cluster.uses(name, 1, 1).member(name, "url", "https://" + name + ":8443"));
        return cluster;
    }

    private static Guest guest(String name) {
        return Guest.running(name)
                .with(Instance.EVACUATE, "migrate")
                .device("root", "type=disk", "path=/", "pool=local");
    }

    private static Guest bridged(String name, String... keys) {
        return guest(name)
                .device(
                        "eth0",
                        Stream.concat(Stream.of("type=nic", "network=br"), Stream.of(keys))
                                .toArray(String[]::new));
    }

    private static ClusterImage read(
            Scene cluster, Map<InstanceKey, Set<String>> addresses, Forward... forwards) {
        return cluster.image()
                .withObservation(
                        new BridgeForwards(
                                Map.of("br", new Bridge(List.of(forwards), addresses, false))));
    }

    private static List<Remark> move(ClusterImage image, InstanceKey... instances) {
        return InstanceMove.of(
                        image,
                        List.of(instances),
                        "m2",
                        new StockCommands(image.server().product(), ""))
                .cautions();
    }

    private static EvacuationForecast plan(ClusterImage image) {
        return EvacuationForecast.of(image, "m1", EvacuationMode.AUTOMATIC);
    }

    private static List<String> evacuation(ClusterImage image) {
        return describe(plan(image));
    }

    private static List<String> restore(ClusterImage image) {
        return describe(RestoreForecast.of(image, "m1", RestoreMode.EVERYTHING));
    }

    private static List<String> describe(MaintenanceForecast plan) {
        return describe(Stream.concat(plan.failures().stream(), plan.outages().stream()));
    }

    private static List<String> describe(Stream<StartRisk> risks) {
        return risks.map(StartRisk::cause)
                .map(one ->
                        "%s %s %s %s"
                                .formatted(
                                        one.likelihood(),
                                        one.stage(),
                                        one.hazard().textKey().replaceFirst(".*\\.", ""),
                                        String.join(" ", one.arguments())))
                .toList();
    }
}
