package dev.pileus.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.domain.caller.Caller;
import dev.pileus.server.http.ForwardedCaller;
import dev.pileus.testkit.StockClients;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a client that is limited to a project gets to see of the server.
@StockClients
class LimitedClientIT {
    private static final String PROJECT = "?project=p1";

    @TempDir static Path folder;
    private static TestMember member;
    private static HttpsPeer guest;

    @BeforeAll
    static void start() {
        member = TestMember.start(folder);
        incus("storage", "create", "own", "dir");
        incus("storage", "create", "other", "dir");
        incus("network", "create", "plown", "ipv4.address=none", "ipv6.address=none");
        incus("network", "create", "plother", "ipv4.address=none", "ipv6.address=none");
        incus(
                "project",
                "create",
                "p1",
                "-c",
                "restricted=true",
                "-c",
                "restricted.storage-pools.access=own",
                "-c",
                "restricted.networks.access=plown");
        guest = member.guest("p1");
    }

    @AfterAll
    static void stop() {
        incus("network", "delete", "plown");
        incus("network", "delete", "plother");
        member.close();
    }

    private static void incus(String... words) {
        member.home().incus(words).output();
    }

    @Test
    void seesOnlyThePoolsAndNetworksThatItsProjectMayUse() {
        assertThat(guest.get("/1.0/storage-pools" + PROJECT).body())
                .contains("/own\"")
                .doesNotContain("other");
        assertThat(guest.get("/1.0/networks" + PROJECT).body())
                .contains("/plown\"")
                .doesNotContain("other");
        assertThat(guest.get("/1.0/storage-pools/own" + PROJECT).status()).isEqualTo(200);
        assertThat(guest.get("/1.0/networks/plown" + PROJECT).status()).isEqualTo(200);
        for (var hidden :
                new String[] {
                    "/1.0/storage-pools/other",
                    "/1.0/storage-pools/other/resources",
                    "/1.0/networks/plother",
                    "/1.0/networks/plother/state"
                }) {
            assertThat(guest.get(hidden + PROJECT).status()).as(hidden).isEqualTo(404);
        }
        assertThat(member.friend().get("/1.0/storage-pools" + PROJECT).body()).contains("other");
    }

    @Test
    void readsTheClusterWithoutTheInstancesOfOtherProjects() {
        incus("cluster", "enable", "m1");
        incus("create", "--empty", "hidden", "-s", "own", "--target", "@default");
        assertThat(guest.get("/1.0/cluster/members").body()).contains("/m1");
        assertThat(guest.get("/1.0/cluster/members/m1/state").status()).isEqualTo(200);
        for (var path : List.of("/1.0/cluster/groups/default", "/1.0/cluster/groups?recursion=1")) {
            assertThat(member.friend().get(path).body()).contains("hidden");
            assertThat(guest.get(path).body()).contains("m1").doesNotContain("hidden");
        }
    }

    /// Only a member may forward, and it refuses a client's internal request before forwarding it.
    @Test
    void isNoMemberByClaimingToBeForwarded() {
        var claimed = new Caller("m2", "cluster", "127.0.0.1:1", new Caller.Trust.Member("m2"));
        var headers =
                ForwardedCaller.headers(claimed).entrySet().stream()
                        .flatMap(header -> Stream.of(header.getKey(), header.getValue()))
                        .toArray(String[]::new);
        var reply = guest.ask("POST", "/internal/peers/InstanceLists.Ask?target=m1", "{}", headers);
        assertThat(reply.status()).isEqualTo(403);
    }

    @Test
    void exportsAndPublishesOnlyWithModestCompression() {
        incus("project", "set", "p1", "restricted.backups=allow");
        incus("create", "--empty", "packed", "-s", "own", "--project", "p1");
        var body =
                """
                {"compression_algorithm": "%s", "source": {"type": "instance", "name": "packed"}}
                """;

        for (var path : List.of("/1.0/instances/packed/backups", "/1.0/images")) {
            var refused = guest.ask("POST", path + PROJECT, body.formatted("xz -9 -T99"));
            assertThat(refused.status()).as(path).isEqualTo(403);
            assertThat(refused.error()).contains("one thread");

            var id =
                    guest.ask("POST", path + PROJECT, body.formatted("xz -1"))
                            .metadata()
                            .path("id")
                            .stringValue();
            var ended = guest.get("/1.0/operations/" + id + "/wait" + PROJECT);
            assertThat(ended.metadata().path("status").stringValue())
                    .as(ended.body())
                    .isEqualTo("Success");
        }
    }

    @Test
    void strangersDoNotLearnWhichProjectsThereAre() {
        var stranger = member.stranger();
        for (var path : new String[] {"/1.0/images", "/1.0/images/x", "/1.0/images/aliases/x"}) {
            assertThat(stranger.get(path + PROJECT).body())
                    .as(path)
                    .isEqualTo(stranger.get(path + "?project=none").body());
        }
    }

    @Test
    void listensForEventsALimitedNumberOfTimes() {
        var events = "/1.0/events" + PROJECT;
        var open = new ArrayList<EventLog>();
        for (var i = 0; i < 64; i++) {
            open.add(new EventLog(guest, events));
        }
        await().atMost(Duration.ofSeconds(10))
                .untilAsserted(() -> assertThat(guest.get(events).status()).isEqualTo(429));
        open.forEach(EventLog::close);
        // there is room again: it is refused only because it asks for no websocket
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(guest.get(events).status()).isEqualTo(400));
    }
}
