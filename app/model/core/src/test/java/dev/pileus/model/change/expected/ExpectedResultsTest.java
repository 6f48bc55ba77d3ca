package dev.pileus.model.change.expected;

import static dev.pileus.model.change.expected.StateAnswers.state;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.api.StatusCode;
import dev.pileus.client.ServerClient;
import dev.pileus.model.change.readback.FakeTimer;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.change.readback.ReadBack;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.change.readback.ResultFinding.Kind;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Script;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExpectedResultsTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());
    private static final InstanceKey KEY = new InstanceKey("default", "web");
    private static final InstanceGoal TO_M2 =
            new InstanceGoal(KEY, "m1", Set.of("m2"), true, InstanceGoal.Power.UP);
    private static final Postcondition MOVED = ExpectedInstance.moved(TO_M2, _ -> false);
    private static final Guest BARE = Guest.running("web").on("m1");
    private static final Guest WEB = BARE.device("eth0", "type=nic", "network=br");
    private static final String ADDRESS = "10.0.0.5";
    private static final String FORWARDS = "/1.0/networks/br/forwards";

    private final Script server = Script.start();
    private final ServerClient client = server.client();
    private final FakeTimer timer = new FakeTimer();

    ExpectedResultsTest() throws Exception {
        answer("/1.0/networks/br", "{\"managed\":true,\"type\":\"bridge\"}");
        answer(FORWARDS, "[]");
        answer("/1.0/instances/web/state", state(1));
    }

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    @Test
    void anInstanceWithoutANicOnlyHasToRunAMomentLater() {
        is(BARE);

        assertThat(after(MOVED, () -> is(BARE.on("m2")))).isEqualTo("HOLDS web runs on m2.");
        assertThat(timer.now()).isBetween(Duration.ofSeconds(1), Duration.ofMillis(1200));
    }

    @Test
    void anInstanceThatIsStoppedAMomentLaterDiffersAtOnce() {
        is(BARE);

        assertThat(after(MOVED, () -> is(BARE.on("m2").status(StatusCode.STOPPED))))
                .isEqualTo("DIFFERS web is stopped, though it should run.");
        assertThat(timer.now()).isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void aContainerWhoseInitHasExitedDoesNotRunWhileItIsCleanedUp() {
        is(BARE);
        answer("/1.0/instances/web/state", "{\"status\":\"Running\",\"pid\":-1}");

        assertThat(after(MOVED, () -> is(BARE.on("m2")))).startsWith("NOT_CONFIRMED");
    }

    @Test
    void anEvacuationOfTenCostsARequestForEachAndATwentiethOfItsTime() {
        assertThat(evacuationOfTen().confirm().isAsPlanned()).isTrue();
        assertThat(server.requests()).hasSize(13);
        assertThat(timer.now()).isEqualTo(Duration.ofMillis(200));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"status_code\":103,\"pid\":-1}", "{\"status_code\":102,\"pid\":0}"})
    void anEvacuationOfTenNoticesOneInitThatHasExited(String state) {
        var readBack = evacuationOfTen();
        answer("/1.0/instances/c7/state", state);

        assertThat(readBack.confirm().problems())
                .singleElement()
                .satisfies(finding ->
                        assertThat(finding.row()).contains(new InstanceKey("default", "c7")));
    }

    private ReadBack evacuationOfTen() {
        var names = IntStream.range(0, 10).mapToObj(index -> "c" + index).toArray(String[]::new);
        var before = three().running("m1", names).image();
        var plan = EvacuationForecast.of(before, "m1", EvacuationMode.AUTOMATIC);
        var readBack = readBack();
        answer("/1.0/instances", json(before.instances()));
        var expected =
                readBack.withBaselines(
                        ExpectedMaintenance.of(plan, () -> Duration.ofSeconds(4), _ -> {}));
        var after = three().status("Evacuated", "m1").running("m2", names);
        answer("/1.0/instances", json(after.image().instances()));
        members(after);
        for (var name : names) {
            answer("/1.0/instances/" + name + "/state", state(1));
        }
        readBack.expect(expected);
        return readBack;
    }

    @Test
    void aBaselineIsReadAgainAfterAServerError() {
        server.refuses("/1.0/instances/web", 500, "busy")
                .answers("/1.0/instances/web", json(BARE.instance()));

        assertThat(after(MOVED, () -> is(BARE.on("m2")))).startsWith("HOLDS");
    }

    @Test
    void withoutABaselineAResultCanDifferButNotHold() {
        server.refuses("/1.0/instances/web", 500, "busy");
        assertThat(after(MOVED, () -> is(BARE.on("m2")))).startsWith("NOT_CONFIRMED");

        server.forgets("/1.0/instances/web").refuses("/1.0/instances/web", 500, "busy");
        assertThat(after(MOVED, () -> is(BARE.on("m2").status(StatusCode.STOPPED))))
                .startsWith("DIFFERS");
    }

    @Test
    void anErrorStatusThatPassesHidesNeitherBaselineNorResult() {
        is(WEB.status(StatusCode.ERROR), 1, ADDRESS);
        server.answers("/1.0/instances/web", json(WEB.instance()));
        Runnable moves =
                () -> {
                    is(WEB.on("m2").status(StatusCode.ERROR), 1, ADDRESS);
                    server.answers("/1.0/instances/web", json(WEB.on("m2").instance()));
                };

        assertThat(after(MOVED, moves)).isEqualTo("HOLDS web runs on m2. It has an address.");
    }

    @Test
    void aFrozenInstanceCountsAsUp() {
        is(BARE.status(StatusCode.FROZEN));

        assertThat(after(MOVED, () -> is(BARE.on("m2").status(StatusCode.FROZEN))))
                .startsWith("HOLDS");
    }

    @Test
    void anInstanceOfASilentMemberIsNotConfirmed() {
        is(BARE);

        assertThat(after(MOVED, () -> is(BARE.on("m2").status(StatusCode.ERROR))))
                .isEqualTo("NOT_CONFIRMED The state of web is unknown.");
    }

    @Test
    void aStoppedEphemeralInstanceIsGone() {
        server.refuses("/1.0/instances/web", 404, "Not found").answers("/1.0/instances", "[]");

        assertThat(after(new ExpectedStatus(KEY, StatusCode.STOPPED), () -> {}))
                .startsWith("HOLDS");
    }

    @Test
    void anIpv6AddressDoesNotReplaceALostIpv4Address() {
        is(WEB, 1, ADDRESS);

        assertThat(after(MOVED, () -> is(WEB.on("m2"), 1, "fd00::5")))
                .isEqualTo("DIFFERS web runs, but has no address on eth0 (it had 10.0.0.5).");
    }

    @Test
    void theAddressOfAnotherNicDoesNotReplaceALostOne() {
        is(WEB, 1, ADDRESS, "eth1=10.9.0.5");
        assertThat(after(MOVED, () -> is(WEB.on("m2"), 1, "eth1=10.9.0.5")))
                .isEqualTo("DIFFERS web runs, but has no address on eth0 (it had 10.0.0.5).");

        is(WEB, 1, ADDRESS);
        assertThat(after(MOVED, () -> is(WEB.on("m2"), 1, "renamed=" + ADDRESS)))
                .startsWith("HOLDS");
    }

    @Test
    void theSameForwardOnTheTargetWaitsForItsAddress() {
        is(WEB, 1, "10.0.0.4", ADDRESS);
        forwardsOn("m1", "m2");
        Runnable moves =
                () -> {
                    is(WEB.on("m2"), 1, "10.0.0.4");
                    server.answers("/1.0/instances/web/state", state(1, "10.0.0.4", ADDRESS));
                };

        assertThat(after(MOVED, moves)).endsWith("1 published port leads to it.");
    }

    @Test
    void anotherAddressWillDoWithoutAPort() {
        is(WEB, 1, ADDRESS);

        assertThat(after(MOVED, () -> is(WEB.on("m2"), 1, "10.0.0.6")))
                .isEqualTo("HOLDS web runs on m2. It has an address.");
    }

    @Test
    void aMachineWithoutAnAgentNeedsNoAddress() {
        is(WEB.vm(), -1, ADDRESS);

        assertThat(after(MOVED, () -> is(WEB.vm().on("m2"), -1))).startsWith("HOLDS");
    }

    @Test
    void aMachineWhoseAgentStaysSilentIsNotConfirmed() {
        is(WEB.vm(), 9, ADDRESS);

        assertThat(after(MOVED, () -> is(WEB.vm().on("m2"), -1))).startsWith("NOT_CONFIRMED");
    }

    @Test
    void aForwardLeftBehindDiffersWithoutWaitingForAnAddress() {
        is(WEB, 1, ADDRESS);
        forwardsOn("m1");

        assertThat(after(MOVED, () -> is(WEB.on("m2"), 1)))
                .startsWith("DIFFERS 192.0.2.7:80/tcp no longer leads to web");
        assertThat(timer.now()).isLessThan(Duration.ofSeconds(2));
    }

    @Test
    void anAnnouncedLossIsAsPlanned() {
        is(WEB, 1, ADDRESS);
        forwardsOn("m1");
        var announced = ExpectedInstance.moved(TO_M2, "192.0.2.7"::equals);

        assertThat(after(announced, () -> is(WEB.on("m2"), 1, ADDRESS)))
                .isEqualTo("HOLDS web runs on m2. It has an address.");
    }

    @Test
    void theSameForwardOnTheTargetIsNoLoss() {
        is(WEB, 1, ADDRESS);
        forwardsOn("m1", "m2");

        assertThat(after(MOVED, () -> is(WEB.on("m2"), 1, ADDRESS)))
                .endsWith("1 published port leads to it.");
    }

    @Test
    void aLoadBalancerLosesAnInstanceWhoseAddressChanges() {
        answer("/1.0/networks/br", "{\"managed\":true,\"type\":\"ovn\"}");
        answer(
                "/1.0/networks/br/load-balancers",
                """
                [{"listen_address":"192.0.2.8","backends":[{"name":"a","target_address":"10.0.0.5"}],
                "ports":[{"protocol":"tcp","listen_port":"443","target_backend":["a"]}]}]\
                """);
        is(WEB, 1, ADDRESS);

        assertThat(after(MOVED, () -> is(WEB.on("m2"), 1, "10.0.0.6")))
                .isEqualTo(
                        "DIFFERS 192.0.2.8:443/tcp no longer leads to web: it led to the address"
                                + " 10.0.0.5.");
    }

    @Test
    void aRestrictedClientIsNotToldOfPorts() {
        server.forgets(FORWARDS).refuses(FORWARDS, 403, "Forbidden");
        is(WEB, 1, ADDRESS);

        assertThat(after(MOVED, () -> is(WEB.on("m2"), 1, ADDRESS)))
                .isEqualTo("HOLDS web runs on m2. It has an address.");
    }

    @Test
    void aProxyIsLostOnlyIfItListensOnTheOldMembersAddress() {
        answer(
                "/1.0/cluster/members",
                "[{\"server_name\":\"m1\",\"url\":\"https://10.1.0.1:8443\"}]");
        var anywhere = BARE.device("http", "type=proxy", "listen=tcp:0.0.0.0:80");
        var tied = BARE.device("http", "type=proxy", "listen=tcp:10.1.0.1:80");

        is(anywhere);
        assertThat(after(MOVED, () -> is(anywhere.on("m2"))))
                .isEqualTo("NOTED 0.0.0.0:80/tcp of web now listens on m2, no longer on m1.");
        is(tied);
        assertThat(after(MOVED, () -> is(tied.on("m2")))).startsWith("DIFFERS 10.1.0.1:80/tcp");
    }

    @Test
    void anEvacuationExpectsItsMemberEvacuatedAndItsInstancesMoved() {
        var plan = EvacuationForecast.of(three().add(BARE).image(), "m1", EvacuationMode.AUTOMATIC);

        assertThat(ExpectedMaintenance.of(plan, () -> Duration.ZERO, _ -> {}))
                .map(postcondition -> ENGLISH.text(postcondition.expected()))
                .contains("m1 is evacuated.", "web runs on m2.");
    }

    @Test
    void aFindingNamesItsInstanceAndItsStepAlsoWhenReadAgain() {
        is(BARE.on("m2").status(StatusCode.STOPPED));
        var first = readBack();
        first.attempt("move").expect(List.of(MOVED));
        var report = first.confirm();
        var again = readBack();
        again.expect(report.postconditions());

        var finding = report.problems().getFirst();
        assertThat(finding.instance()).contains(new ResultFinding.InstanceId("default", "web"));
        assertThat(finding.row()).contains("move");
        assertThat(finding.down()).isTrue();
        assertThat(again.confirm().findings()).containsExactly(finding);
    }

    @Test
    void anInstanceOfASilentMemberIsNamedButNotCalledDown() {
        is(BARE.on("m2").status(StatusCode.ERROR));
        var readBack = readBack();
        readBack.expect(List.of(MOVED));

        var finding = readBack.confirm().problems().getFirst();
        assertThat(finding.row()).contains(KEY);
        assertThat(finding.down()).isFalse();
    }

    @Test
    void anotherTargetIsOnlyNotedForAnEvacuation() {
        var plan = EvacuationForecast.of(three().add(BARE).image(), "m1", EvacuationMode.AUTOMATIC);
        var evacuated = ExpectedMaintenance.of(plan, () -> Duration.ZERO, _ -> {}).getLast();

        is(BARE);
        assertThat(after(evacuated, () -> is(BARE.on("m3"))))
                .isEqualTo("NOTED web is on m3, not on m2 as planned.");
        is(BARE);
        assertThat(after(MOVED, () -> is(BARE.on("m3")))).startsWith("DIFFERS");
    }

    @Test
    void anInstanceThatThePlanDidNotKnowMustNotRunOnAnEvacuatedMember() {
        var plan = EvacuationForecast.of(three().image(), "m1", EvacuationMode.AUTOMATIC);
        members(three().status("Evacuated", "m1"));
        answer("/1.0/instances", json(List.of(BARE.instance())));

        assertThat(after(new ExpectedMaintenance(plan), () -> {}))
                .isEqualTo("DIFFERS Still on m1: web.");
    }

    @Test
    void theVotesDifferOnlyOnceTheRolesHadTimeToSettle() {
        var votes = new ExpectedVotes(Quorum.counted(3, 3));

        assertThat(after(votes, () -> members(three())))
                .isEqualTo("HOLDS The database has 3 voters.");
        assertThat(after(votes, () -> members(three().status("Offline", "m3"))))
                .isEqualTo("DIFFERS 2 of 3 voters are online; the forecast was 3 of 3.");
        assertThat(timer.now()).isGreaterThanOrEqualTo(votes.timeout());
    }

    @Test
    void aHundredInstancesAreReadFromOneList() {
        var names = IntStream.range(0, 100).mapToObj(index -> "c" + index).toList();
        var stopped = names.stream().map(name -> Guest.stopped(name).instance()).toList();
        answer("/1.0/instances", json(stopped));
        stopped.forEach(one -> answer("/1.0/instances/" + one.name(), json(one)));
        var readBack = readBack();

        readBack.expect(
                stopped.stream()
                        .map(one -> new ExpectedStatus(InstanceKey.of(one), StatusCode.STOPPED))
                        .toList());

        assertThat(readBack.confirm().of(Kind.HOLDS)).hasSize(100);
        assertThat(server.requests()).hasSize(13);
    }

    private ReadBack readBack() {
        return timer.readBack(client);
    }

    private String after(Postcondition expected, Runnable change) {
        var readBack = readBack();
        var withBaseline = readBack.withBaselines(List.of(expected));
        change.run();
        readBack.expect(withBaseline);
        var finding = readBack.confirm().findings().getFirst();
        return finding.kind() + " " + ENGLISH.text(finding.text());
    }

    private static Scene three() {
        return Scene.of(Software.INCUS_6_0_4, "m1", "m2", "m3");
    }

    private void members(Scene scene) {
        answer(
                "/1.0/cluster/members",
                json(scene.image().members().stream().map(MemberImage::member).toList()));
    }

    private void is(Guest guest) {
        answer("/1.0/instances/web", json(guest.instance()));
    }

    private void is(Guest guest, int processes, String... addresses) {
        is(guest);
        answer("/1.0/instances/web/state", state(processes, addresses));
    }

    private void forwardsOn(String... members) {
        var forward =
                """
                {"listen_address":"192.0.2.7","location":"%s",
                "ports":[{"protocol":"tcp","listen_port":"80","target_address":"10.0.0.5"}]}\
                """;
        answer(
                FORWARDS,
                List.of(members).stream()
                        .map(forward::formatted)
                        .collect(Collectors.joining(",", "[", "]")));
    }

    private void answer(String path, String metadata) {
        server.forgets(path).answers(path, metadata);
    }

    private static String json(Object value) {
        return Json.mapper().writeValueAsString(value);
    }
}
