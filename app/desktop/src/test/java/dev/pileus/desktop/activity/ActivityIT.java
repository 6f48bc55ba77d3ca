package dev.pileus.desktop.activity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Event.Lifecycle;
import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleActivity;
import dev.pileus.desktop.SampleCluster;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.operations.OperationWork;
import dev.pileus.model.cluster.operations.RunningOperation;
import dev.pileus.model.history.History.HistoryEntry;
import dev.pileus.model.history.History.Occurrence;
import dev.pileus.model.history.HistorySubject;
import dev.pileus.testkit.Slow;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(Desktop.class)
@Slow
class ActivityIT {
    @TempDir private static Path settings;

    private final SampleConsole console = SampleConsole.usual(settings);

    private volatile boolean readOnly;

    @BeforeEach
    void openActivity() {
        Desktop.act(() -> console.shell().activityOpen().set(true));
        Desktop.settle();
    }

    @AfterEach
    void close() {
        console.close();
    }

    @Test
    void claimsNoBeginningForAnOutageThatPrecedesTheConnection() {
        var feed = new ActivityFeed(console.activity(), console.cluster());
        var found = loss(1, SampleCluster.SILENT_SINCE);
        var since = "could not be read when it was opened at 15:41 (the server did not answer).";

        Desktop.act(() -> feed.showHistory(List.of(found)));
        console.awaitSaid(since);
        assertThat(console.says("Connection lost")).isFalse();

        Desktop.act(() -> {
            feed.learnLink(SampleCluster.image());
            feed.showHistory(List.of(loss(2, SampleCluster.NOW.plusSeconds(60)), found));
        });
        console.awaitSaid("Connection lost");
        assertThat(console.says(since)).isTrue();
    }

    private static HistoryEntry loss(long number, Instant at) {
        return new HistoryEntry(
                number,
                at,
                HistoryEntry.Severity.ERROR,
                new Occurrence.ConnectionLost(new Trouble.NoAnswer("no answer in time")),
                new HistorySubject(HistorySubject.Kind.SERVER, "", ""),
                "",
                Optional.empty());
    }

    @Test
    void saysThatNothingGoesOn() {
        assertThat(console.says("Operations 0 · Events")).isTrue();
        assertThat(console.says("Nothing is running")).isTrue();
        console.photograph("activity-quiet");
    }

    @Test
    void cancelsOnlyWhatTheServerAllows() {
        List<String> cancelled = new CopyOnWriteArrayList<>();
        serve(cancelled::add);

        console.robot().clickOn(".work .button");

        await().untilAsserted(() -> assertThat(cancelled).containsExactly("2"));
    }

    @Test
    void cancelsNothingOnAReadOnlyConnection() {
        List<String> cancelled = new CopyOnWriteArrayList<>();
        serve(cancelled::add);

        readOnly = true;
        console.robot().clickOn(".work .button");
        Desktop.settle();
        readOnly = false;
        console.robot().clickOn(".work .button");
        Desktop.settle();

        await().untilAsserted(() -> assertThat(cancelled).containsExactly("2"));
    }

    @Test
    void tellsWhenTheServerDoesNotCancel() {
        serve(id -> {
            throw new IllegalStateException("This operation can't be cancelled: " + id);
        });

        console.robot().clickOn(".work .button");

        await().until(() -> console.says("This operation can't be cancelled: 2"));
    }

    private void serve(Consumer<String> server) {
        Desktop.act(() ->
                new Cancelling(
                                console.shell(),
                                new Tasks(),
                                _ -> false,
                                server,
                                () -> readOnly,
                                new Lifetime())
                        .serve(console.activity()));
        SampleActivity.in(console.activity());
        Desktop.settle();
    }

    @Test
    void explainsARedLineInADialog() {
        SampleActivity.in(console.activity());
        Desktop.settle();

        console.robot().clickOn("node6 has missed 3 heartbeats: OFFLINE");
        console.photograph("problem");
        assertThat(console.says("No heartbeat for 1m0.4s")).isTrue();
        assertThat(console.says("GET /1.0/cluster/members/node6/state")).isTrue();

        console.robot().push(KeyCode.ESCAPE);
        assertThat(console.says("GET /1.0/cluster/members/node6/state")).isFalse();
    }

    @Test
    void showsOneReadableLineForEachChangeAndNoProgressForATerminal() {
        var image = "fast/volumes/images/" + "9c".repeat(32);
        var entries =
                List.of(
                        entry(
                                5,
                                "cluster-member-updated",
                                HistorySubject.Kind.MEMBER,
                                "node4",
                                "node1"),
                        entry(
                                4,
                                "instance-shutdown",
                                HistorySubject.Kind.INSTANCE,
                                "web-01",
                                "node2"),
                        entry(
                                3,
                                "storage-volume-deleted",
                                HistorySubject.Kind.VOLUME,
                                image,
                                "node3"),
                        entry(
                                2,
                                "storage-pool-created",
                                HistorySubject.Kind.STORAGE_POOL,
                                "fast",
                                "node2"),
                        entry(
                                1,
                                "storage-pool-created",
                                HistorySubject.Kind.STORAGE_POOL,
                                "fast",
                                "node1"));
        var terminal =
                new RunningOperation(
                        "1",
                        new OperationWork.OnInstance(
                                OperationWork.Verb.EXECUTING, new InstanceKey("default", "web-01")),
                        "node2",
                        SampleCluster.NOW,
                        new OperationWork.OperationProgress(
                                OptionalDouble.empty(),
                                Optional.empty(),
                                "",
                                OptionalLong.empty(),
                                Optional.empty()),
                        false,
                        new OperationWork.OperationStage.Running());
        Desktop.act(() -> {
            var feed = new ActivityFeed(console.activity(), console.cluster());
            feed.showHistory(entries.subList(2, 5));
            feed.showHistory(entries);
            console.activity().work().setAll(List.of(WorkTexts.row(terminal)));
        });
        console.photograph("activity-events");

        var lines =
                FxThread.ask(() -> {
                    var messages = console.shell().messages().get();
                    return console.activity().events().stream()
                            .map(event ->
                                    messages.text(event.what())
                                            + ": "
                                            + messages.text(event.detail()))
                            .toList();
                });
        assertThat(lines)
                .containsExactly(
                        "Member changed: node4 · by ada",
                        "Instance shut down or exited: web-01 · on node2 · by ada",
                        "Volume deleted: fast/volumes/images/9c9c9c9c9c9c · on node3 · by ada",
                        "Storage pool created: fast · on node1, node2 · by ada");
        assertThat(console.says("Running a command in web-01")).isTrue();
        assertThat(console.shows(".work .progress-bar")).isFalse();
    }

    private static HistoryEntry entry(
            int second, String action, HistorySubject.Kind kind, String name, String member) {
        return new HistoryEntry(
                second,
                SampleCluster.NOW.plusSeconds(second),
                HistoryEntry.Severity.INFO,
                new Occurrence.Told(action),
                new HistorySubject(kind, "", name),
                member,
                Optional.of(new Lifecycle.Requestor("ada", "tls", "")));
    }

    @Test
    void foldsToOneLineWithTheRunningWorkOrElseTheLastEvent() {
        SampleActivity.in(console.activity());
        Desktop.act(() -> console.shell().activityOpen().set(false));
        Desktop.settle();
        console.photograph("activity-folded");

        assertThat(console.shows(".activity-list")).isFalse();
        assertThat(console.says("Restoring node2 · 1 more running")).isTrue();
        assertThat(console.shows("#activity-progress")).isTrue();

        Desktop.act(console.activity().work()::clear);
        var last = console.activity().events().getFirst().what();
        assertThat(console.says(console.shell().messages().get().text(last))).isTrue();
        assertThat(console.shows("#activity-progress")).isFalse();

        console.click("#activity-summary");
        assertThat(console.shows(".activity-list")).isTrue();
    }
}
