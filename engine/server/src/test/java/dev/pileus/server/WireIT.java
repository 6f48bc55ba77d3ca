package dev.pileus.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.pileus.testkit.StockClients;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/// How answers look on the wire (contract 1, 3.1, 5, 6).
@StockClients
class WireIT {
    private static final List<String> KEYS =
            List.of(
                    "type",
                    "status",
                    "status_code",
                    "operation",
                    "error_code",
                    "error",
                    "metadata");

    @TempDir static Path folder;
    private static TestMember member;
    private static HttpsPeer friend;

    @BeforeAll
    static void startMember() {
        member = TestMember.start(folder);
        friend = member.friend();
    }

    @AfterAll
    static void stopMember() {
        member.close();
    }

    @Test
    void everyEnvelopeHasAllSevenKeys() {
        var token = friend.ask("POST", "/1.0/certificates", "{\"type\":\"client\",\"token\":true}");
        assertThat(token.status()).isEqualTo(202);
        assertThat(token.header("Location"))
                .isEqualTo(token.json().path("operation").stringValue());
        for (var reply :
                List.of(
                        friend.get("/"),
                        friend.get("/1.0"),
                        friend.get("/1.0/warnings"),
                        friend.get("/nothing"),
                        token)) {
            assertThat(reply.json().propertyNames()).containsExactlyElementsOf(KEYS);
        }
        assertThat(friend.get("/1.0/warnings").metadata().isArray()).isTrue();
        assertThat(friend.get("/nothing").header("X-Content-Type-Options")).isEqualTo("nosniff");
    }

    @Test
    void strangersSeeWhatTheServerCanDoAndNothingElse() {
        var document = member.stranger().get("/1.0");
        assertThat(document.metadata().path("auth").stringValue()).isEqualTo("untrusted");
        assertThat(document.metadata().path("config").isEmpty()).isTrue();
        assertThat(document.metadata().has("environment")).isFalse();
        assertThat(document.metadata().path("api_extensions").size()).isPositive();
        assertThat(document.headers()).doesNotContainKey("ETag");
    }

    @Test
    void eachClientMeetsTheProductItKnows() {
        assertThat(product("Incus 6.0.4 (Linux)")).isEqualTo("incus");
        assertThat(product("LXD 5.0.2 (Linux)")).isEqualTo("lxd");
        assertThat(product("pileus/0.1")).isEqualTo("pileus");
        assertThat(product("curl/8")).isEqualTo("incus");
    }

    @Test
    void eachClientMeetsTheVersionWhoseApiItSpeaks() {
        var own = environment("pileus/0.1");
        assertThat(own.path("server_version")).isEqualTo(own.path("pileus_version"));
        assertThat(environment("Go-http-client/1.1").path("server_version").stringValue())
                .isEqualTo("7.0.0");
        assertThat(environment("terraform-provider-lxd/1.0").path("server_version").stringValue())
                .isEqualTo("5.0.0");
    }

    private static JsonNode environment(String client) {
        return friend.ask("GET", "/1.0", "", "User-Agent", client).metadata().path("environment");
    }

    private static String product(String client) {
        return environment(client).path("server").stringValue();
    }

    @Test
    void onlyAFullInstanceHasStateAndSnapshots() {
        member.home().incus("storage", "create", "pool", "dir").output();
        member.home().incus("create", "--empty", "c1", "-s", "pool").output();

        assertThat(friend.get("/1.0/instances/c1").metadata().propertyNames())
                .contains("name", "expanded_config")
                .doesNotContain("state", "snapshots")
                .hasSameElementsAs(
                        friend.get("/1.0/instances?recursion=1")
                                .metadata()
                                .path(0)
                                .propertyNames());
        assertThat(friend.get("/1.0/instances/c1?recursion=1").metadata().propertyNames())
                .contains("state", "snapshots")
                .hasSameElementsAs(
                        friend.get("/1.0/instances?recursion=2")
                                .metadata()
                                .path(0)
                                .propertyNames());
        assertThat(friend.get("/1.0/instances?filter=name+eq+c1").metadata())
                .hasToString("[\"/1.0/instances/c1\"]");
    }

    @Test
    void acceptsAVersionWithAndWithoutQuotes() {
        for (var quote : List.of("\"", "")) {
            var etag = friend.get("/1.0").header("ETag").replace("\"", "");
            var body = "{\"config\":{\"user.x\":\"%d\"}}".formatted(System.nanoTime());
            assertThat(friend.ask("PATCH", "/1.0", body, "If-Match", quote + etag + quote).status())
                    .isEqualTo(200);
        }
    }

    @Test
    void unsetsByAnEmptyValueAndReplacesByPut() {
        friend.ask("PATCH", "/1.0", "{\"config\":{\"user.p\":\"1\",\"user.q\":\"2\"}}");
        friend.ask("PATCH", "/1.0", "{\"config\":{\"user.p\":\"\"}}");
        assertThat(config("user.p")).isEmpty();
        assertThat(config("user.q")).isEqualTo("2");
        var address = config("core.https_address");
        friend.ask(
                "PUT", "/1.0", "{\"config\":{\"core.https_address\":\"%s\"}}".formatted(address));
        assertThat(config("user.q")).isEmpty();
    }

    @Test
    void patchesOnlyWhatIsNamed() {
        var profile = "/1.0/profiles/patched";
        friend.ask(
                "POST",
                "/1.0/profiles",
                """
                {"name":"patched","description":"old","config":{"user.a":"1","user.b":"2"},
                 "devices":{"n0":{"type":"nic","nictype":"p2p","mtu":"1400"},"n1":{"type":"none"}}}\
                """);
        var patch =
                """
                {"description":null,"config":{"user.a":null,"user.b":"","user.c":"3"},
                 "devices":{"n0":{"type":"none"}},"bogus":"\\ud800"}\
                """;
        assertThat(friend.ask("PATCH", profile, patch).status()).isEqualTo(200);
        var patched = friend.get(profile).metadata();
        assertThat(patched.path("description").stringValue()).isEqualTo("old");
        assertThat(patched.path("config")).hasToString("{\"user.a\":\"1\",\"user.c\":\"3\"}");
        assertThat(patched.path("devices"))
                .hasToString("{\"n0\":{\"type\":\"none\"},\"n1\":{\"type\":\"none\"}}");
        friend.ask("PUT", profile, "{\"description\":\"new\"}");
        assertThat(friend.get(profile).metadata().path("config").isEmpty()).isTrue();
    }

    private static String config(String key) {
        return friend.get("/1.0").metadata().path("config").path(key).stringValue("");
    }

    @Test
    void eventsNeedAWebsocketAndATypeThatExists() {
        var plain = friend.get("/1.0/events");
        assertThat(plain.status()).isEqualTo(400);
        var bogus = friend.get("/1.0/events?type=bogus");
        assertThat(bogus.status()).isEqualTo(400);
        assertThat(bogus.error()).isEqualTo("\"bogus\" isn't a supported event type");
    }

    @Test
    void streamsOnlyTheTypesThatWereAskedFor() {
        try (var operations = new EventLog(friend, "/1.0/events?type=operation");
                var all = new EventLog(friend, "/1.0/events")) {
            friend.ask(
                    "PATCH",
                    "/1.0",
                    "{\"config\":{\"user.e\":\"%d\"}}".formatted(System.nanoTime()));
            friend.ask("POST", "/1.0/certificates", "{\"type\":\"client\",\"token\":true}");
            all.await("config-updated");
            operations.await("\"class\":\"token\"");
            assertThat(operations.frames())
                    .allSatisfy(frame -> assertThat(frame).contains("\"type\":\"operation\""));
            await().atMost(Duration.ofSeconds(30)).until(() -> all.pings() > 0);
        }
    }

    @Test
    void operationsCanBeFoundWaitedForAndCancelled() {
        var path =
                friend.ask("POST", "/1.0/certificates", "{\"type\":\"client\",\"token\":true}")
                        .header("Location");
        assertThat(friend.get(path).metadata().path("status").stringValue()).isEqualTo("Running");
        assertThat(friend.get(path + "/wait?timeout=0").metadata().path("status_code").intValue())
                .isEqualTo(103);
        assertThat(friend.get(path + "/wait?timeout=x").status()).isEqualTo(400);
        assertThat(friend.get("/1.0/operations").metadata().path("running").toString())
                .contains(path);
        assertThat(friend.ask("DELETE", path, "").status()).isEqualTo(200);
        assertThat(friend.get(path).metadata().path("status").stringValue()).isEqualTo("Cancelled");
        assertThat(friend.ask("DELETE", path, "").status()).isEqualTo(404);
        assertThat(friend.get("/1.0/operations/x/wait").error()).isEqualTo("Operation not found");
    }

    @Test
    void certificatesAreRefusedInTheStockWords() {
        assertRefused(
                400, "Invalid certificate type", "{\"type\":\"bogus\",\"certificate\":\"aGk=\"}");
        assertRefused(
                400,
                "illegal base64 data at input byte 0",
                "{\"type\":\"client\",\"certificate\":\"!!!!\"}");
        assertRefused(400, "Client is already trusted", "{\"type\":\"client\"}");
        assertRefused(
                400,
                "Can't use certificate if token is requested",
                "{\"type\":\"client\",\"token\":true,\"certificate\":\"aGk=\"}");
        assertRefused(
                400,
                "Tokens can only be issued for client certificates",
                "{\"type\":\"metrics\",\"token\":true}");
        assertThat(friend.get("/1.0/certificates/ffff").error()).isEqualTo("Certificate not found");
    }

    @Test
    void strangersAreRefusedWhateverTheyTry() {
        for (var body :
                List.of(
                        "{}",
                        "{\"type\":\"client\",\"token\":true}",
                        "{\"type\":\"client\",\"password\":\"guess\"}",
                        "{\"type\":\"client\",\"trust_token\":\"garbage\"}",
                        "{\"type\":\"server\",\"name\":\"m2\",\"password\":\"guess\"}")) {
            for (var peer : List.of(member.stranger(), member.unknown())) {
                var reply = peer.ask("POST", "/1.0/certificates", body);
                assertThat(reply.status()).as(body).isEqualTo(403);
                assertThat(reply.error()).isEqualTo("not authorized");
            }
        }
    }

    private static void assertRefused(int status, String text, String body) {
        var reply = friend.ask("POST", "/1.0/certificates", body);
        assertThat(reply.error()).isEqualTo(text);
        assertThat(reply.status()).isEqualTo(status);
    }

    /// They could fill the disk.
    @Test
    void strangersWriteNothingIntoTheLog() {
        var root =
                ((LoggerContext) LoggerFactory.getILoggerFactory())
                        .getLogger(Logger.ROOT_LOGGER_NAME);
        var lines = new ListAppender<ILoggingEvent>();
        lines.start();
        member.stranger();
        root.addAppender(lines);
        try {
            for (var i = 0; i < 20; i++) {
                assertThat(member.unknown().get("/1.0").status()).isEqualTo(200);
                assertThat(member.unknown().get("/1.0/instances").status()).isEqualTo(403);
            }
            assertThat(lines.list).isEmpty();
        } finally {
            root.detachAppender(lines);
        }
    }
}
