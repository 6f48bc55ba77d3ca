package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Event;
import dev.pileus.api.Json;
import dev.pileus.api.Server;
import dev.pileus.client.Endpoint;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.Observations;
import dev.pileus.model.connections.ClusterRegistry;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.history.HistoryFolder;
import dev.pileus.model.history.HistoryRecorder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `pileus history` on a cluster whose socket does not exist.
class HistoryCommandTest {
    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");

    @TempDir private Path directory;
    private String target;
    private Path file;

    @BeforeEach
    void record() {
        target = "unix:" + directory.resolve("gone.socket");
        var image =
                new ClusterImage(
                        NOON,
                        new Link.Connected("", true),
                        Json.mapper()
                                .convertValue(
                                        Map.of(
                                                "environment",
                                                Map.of("certificate_fingerprint", "a".repeat(64))),
                                        Server.class),
                        ClusterImage.nothing().cluster(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        ClusterDefinitions.NONE,
                        Set.of(),
                        Observations.NONE);
        var folder = new HistoryFolder(directory);
        var store = folder.of(image);
        var endpoints = List.of(Endpoint.parse(target));
        new ClusterRegistry(directory)
                .register(
                        new SavedConnection(
                                "a", endpoints, Optional.empty(), new IdentityChoice.Own(), ""),
                        image);
        file = store.path();
        try (var recorder = new HistoryRecorder(store, List.of(), () -> NOON, 1 << 20)) {
            recorder.see(image);
            recorder.hear(started("web", "root"));
            recorder.hear(started("db", "eve\u001b[2J"));
            recorder.flush();
        }
    }

    @Test
    void printsNewestFirstWithoutControlCharacters() {
        assertThat(run().out().lines())
                .containsExactly(
                        "2026-11-20 12:00:00  Started instance db  [eve\\u001b[2J]",
                        "2026-11-20 12:00:00  Started instance web  [root]");
    }

    @Test
    void selectsByWordsAndTime() {
        assertThat(run("web", "--lang", "ja").out()).hasLineCount(1).contains("web を起動");
        assertThat(run("--since", "2h", "--until", "2026-11-20").out()).hasLineCount(2);
        assertThat(run("--since", "2026-11-20T20:59+09:00", "--limit", "1").out()).hasLineCount(1);
        var none = run("--since", "30m");
        assertThat(none.out()).isEmpty();
        assertThat(none.status()).isZero();
    }

    @Test
    void exportsJsonAndCsv() {
        assertThat(Json.mapper().readTree(run("--format", "json").out()).path("entries"))
                .hasSize(2);
        assertThat(run("--format", "csv", "--author", "root").out()).hasLineCount(2);
    }

    @Test
    void refusesWrongOptions() {
        assertThat(run("--since", "2026-02-30").err()).contains("is not a time");
        assertThat(run("--since", "1h", "--until", "2h").status()).isEqualTo(2);
        assertThat(run("--kind", "pod").err()).contains("storage-pool");
    }

    @Test
    void reportsAMissingAndADamagedHistory() throws Exception {
        Files.writeString(file, "damaged ".repeat(100));
        var damaged = run("--format", "json");
        assertThat(damaged.status()).isEqualTo(1);
        assertThat(damaged.out()).isEmpty();
        assertThat(damaged.err()).contains("is damaged");
        target = "unix:" + directory.resolve("other.socket");
        assertThat(run().err()).contains("has no history");
    }

    @Test
    void escapesCsvOnlyOnATerminal() {
        var shown =
                InProcessCommand.in(directory)
                        .answering("")
                        .run("history", "--connect", target, "--format", "csv");

        assertThat(shown.out()).hasLineCount(3).contains("eve\\u001b[2J").doesNotContain("\033");
        assertThat(run("--format", "csv").out()).contains("eve\033[2J");
    }

    private InProcessCommand.Result run(String... more) {
        var all = Stream.concat(Stream.of("history", "--connect", target), Stream.of(more));
        return InProcessCommand.in(directory)
                .with(Clock.fixed(NOON.plusSeconds(3600), ZoneOffset.UTC))
                .run(all.toArray(String[]::new));
    }

    private static Event started(String name, String user) {
        var lifecycle =
                Map.of(
                        "action",
                        "instance-started",
                        "source",
                        "/1.0/instances/" + name,
                        "requestor",
                        Map.of("username", user));
        return new Event(Event.LIFECYCLE, NOON, "", "", Json.mapper().valueToTree(lifecycle));
    }
}
