package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Json;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.Sources;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.OwnIdentity;
import dev.pileus.model.repair.diagnosis.DiagnosisService;
import dev.pileus.model.repair.wayout.WayOut;
import dev.pileus.testkit.BareDaemon;
import dev.pileus.testkit.SeparateHosts;
import dev.pileus.trust.ClientCertificates;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// An administrator of a cluster on separate hosts, who starts a new console for each question and
/// each repair.
final class OutageDrill {
    private static final Duration PATIENCE = Duration.ofMinutes(4);

    /// The answers that blame nothing on the member.
    private static final Set<String> NO_CAUSE =
            Set.of("UNKNOWN", "AWAITS_QUORUM", "HEARTBEATS_STALLED");

    private final SeparateHosts hosts;
    private final Path home;
    private final String connect;

    /// Connects a console, saves the host access, and gives each member a container with a file.
    OutageDrill(SeparateHosts hosts, BareDaemon daemon, Path home) {
        this.hosts = hosts;
        this.home = home;
        var first = hosts.servers().getFirst();
        connect = "--connect=https://" + first.address() + ":8443";
        for (var host : hosts.servers()) {
            first.incus("launch", "busybox", "on-" + host.name(), "--target", host.name()).output();
            first.incus(
                            "exec",
                            "on-" + host.name(),
                            "--",
                            "sh",
                            "-c",
                            "echo " + host.name() + " > /kept")
                    .output();
        }
        var token =
                first.incus(
                                "config",
                                "trust",
                                "add",
                                daemon == BareDaemon.LXD ? "--name=drill" : "drill")
                        .output()
                        .lines()
                        .toList()
                        .getLast();
        saveAccess("--token=" + token, "--ssh=" + hosts.destination("{address}"));
        expectHealthy();
    }

    void saveAccess(String... options) {
        var saved = run(List.of("maintain", "hosts"), options);
        assertThat(saved.status()).as("%s", saved).isZero();
    }

    InProcessCommand.Result diagnose(String... options) {
        return run(List.of("diagnose"), options);
    }

    private InProcessCommand.Result run(List<String> command, String... options) {
        return InProcessCommand.in(home)
                .run(
                        Stream.of(command, List.of(connect), List.of(options))
                                .flatMap(List::stream)
                                .toArray(String[]::new));
    }

    /// Waits until the console names exactly these causes, each as `MEMBER CODE`. It must name no
    /// other on the way, nor without host access.
    JsonNode expect(String... causes) {
        var answer =
                poll(json -> {
                    assertThat(causes(json)).as("%s", json).isSubsetOf(causes);
                    return causes(json).size() == causes.length;
                });
        var blind = json("--by-hand");
        assertThat(causes(blind)).as("%s", blind).isSubsetOf(causes);
        System.out.println(
                "With host access "
                        + causes(answer)
                        + ", without "
                        + causes(blind)
                        + ": "
                        + answer);
        return answer;
    }

    /// Starts the daemon if the console says so after a cause is mended, and then expects a healthy
    /// cluster.
    void finish() throws IOException, InterruptedException {
        var answer =
                poll(json ->
                        json.path("status").asInt() == 0
                                || json.at("/ways_out/0/recommended").asBoolean(false)
                                || (json.toString().contains("If you have made room")
                                        && !json.path("ways_out").isEmpty()));
        if (answer.path("status").asInt() != 0) {
            take(WayOut.Kind.START);
        }
        expectHealthy();
    }

    /// Asserts that the console finds nothing, that each member can write, and that each container
    /// has its file.
    void expectHealthy() {
        poll(json -> json.path("status").asInt() == 0);
        for (var host : hosts.servers()) {
            await(host.name())
                    .atMost(PATIENCE)
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofSeconds(2))
                    .ignoreExceptions()
                    .untilAsserted(() -> {
                        host.incus(
                                        "config",
                                        "set",
                                        "on-" + host.name(),
                                        "user.written=" + System.nanoTime())
                                .output();
                        assertThat(
                                        host.incus(
                                                        "exec",
                                                        "on-" + host.name(),
                                                        "--",
                                                        "busybox",
                                                        "cat",
                                                        "/kept")
                                                .output())
                                .isEqualTo(host.name());
                    });
        }
    }

    /// Runs the first way out that the console offers, as the window does.
    void take(WayOut.Kind kind) throws IOException, InterruptedException {
        var sources = newConsole(home);
        try (var connection = sources.connection()) {
            var service = DiagnosisService.of(sources);
            var diagnosis = service.diagnose(_ -> false, _ -> {});
            assertThat(WayOut.of(diagnosis)).map(WayOut::kind).startsWith(kind);
            var plan = WayOut.of(diagnosis).getFirst().plan(service, diagnosis);
            PlanRunner.of(connection).runOrThrow(plan, Consent.to(plan));
        }
    }

    /// Opens the first saved connection without asking a server; the caller closes it.
    static Sources newConsole(Path home) throws IOException {
        var clock = Clock.systemUTC();
        var book = ConnectionBook.in(home);
        var own = new OwnIdentity(home, new ClientCertificates(clock, new SecureRandom()), "drill");
        var connector = new Connector(book, InProcessCommand.in(home)::remotes, own, clock);
        var opened = (Opening.Opened) connector.openUnanswered(book.connections().getFirst());
        return new Sources(opened.cluster(), "", book, connector, clock);
    }

    JsonNode poll(Predicate<JsonNode> done) {
        return await().atMost(PATIENCE)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(4))
                .until(this::json, done);
    }

    private JsonNode json(String... options) {
        return Json.mapper().readTree(run(List.of("diagnose", "--format=json"), options).out());
    }

    static List<String> causes(JsonNode answer) {
        var causes = new ArrayList<String>();
        for (var member : answer.path("members")) {
            // A console that has no history and reaches no host knows the members by address only.
            var name =
                    "srv-"
                            + (char)
                                    (member.path("url")
                                                    .asString()
                                                    .replace(":8443", "")
                                                    .chars()
                                                    .reduce(0, (_, last) -> last)
                                            - '1'
                                            + 'a');
            member.findValuesAsString("code").stream()
                    .filter(code -> !NO_CAUSE.contains(code))
                    .forEach(code -> causes.add(name + " " + code));
        }
        return causes;
    }
}
