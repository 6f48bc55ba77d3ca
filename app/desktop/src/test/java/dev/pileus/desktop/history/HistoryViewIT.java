package dev.pileus.desktop.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Event;
import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.api.Operation;
import dev.pileus.api.Profile;
import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleCluster;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.activity.ActivityFeed;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.shell.View;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Observations;
import dev.pileus.model.history.HistoryQuery;
import dev.pileus.model.history.HistoryRecorder;
import dev.pileus.model.history.HistoryStore;
import dev.pileus.model.history.RecordedEntry;
import dev.pileus.model.text.Language;
import dev.pileus.testkit.Slow;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.scene.control.ListView;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The History view on a recording of the sample cluster.
@ExtendWith(Desktop.class)
@Slow
class HistoryViewIT {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @TempDir private Path folder;
    private final Lifetime lifetime = new Lifetime();
    private final List<Instant> moments = new CopyOnWriteArrayList<>();
    private final List<Instance> instances = new ArrayList<>(SampleCluster.image().instances());
    private volatile Instant now = SampleCluster.NOW.minus(Duration.ofHours(18));
    private Map<String, String> profile = Map.of("limits.memory", "2GiB");
    private List<Operation> operations = List.of();
    private HistoryStore store;
    private HistoryRecorder recorder;
    private SampleConsole console;

    @BeforeEach
    void record(TestInfo test) {
        var size = test.getTags().contains("small") ? "1100x700" : "1440x900";
        console =
                SampleConsole.open(
                        Desktop.fresh(folder), "--theme", "light", "--lang", "en", "--size", size);
        store = new HistoryStore(folder.resolve("sample.db"));
        begin();
        happen("cluster-certificate-updated", "/1.0/cluster/certificate", "laptop-ops");
        happen("instance-snapshot-created", "/1.0/instances/db-01/snapshots/nightly", "backup");
        recorder.close();
        now = SampleCluster.NOW.minus(Duration.ofMinutes(3));
        instances.add(SampleCluster.instance("build-1", "node1", true));
        instances.add(SampleCluster.instance("build-2", "node2", true));
        begin();
        profile = Map.of("limits.memory", "4GiB", "limits.cpu", "2", "user.token", "hunter2");
        happen("profile-updated", "/1.0/profiles/default", "ci-deploy");
        var failure =
                Map.of(
                        "id", "1",
                        "description", "Starting instance",
                        "status_code", 400,
                        "err", "Failed to start device \"data\": Missing source path \"/srv/data\"",
                        "resources", Map.of("instances", List.of("/1.0/instances/web-03")));
        operations = List.of(Json.mapper().convertValue(failure, Operation.class));
        happen("instance-exec", "/1.0/instances/web-01", "laptop-ops");
        happen("cluster-member-evacuated", "/1.0/cluster/members/node2", "laptop-ops");
        happen("cluster-member-restored", "/1.0/cluster/members/node2", "laptop-ops");
    }

    @AfterEach
    void close() {
        Desktop.act(lifetime::close);
        recorder.close();
        console.close();
    }

    @Test
    void showsEntriesWithValuesAndLeadsToTheMap() {
        open();
        console.awaitSaid("The console was closed for 17 hours");
        select(4);
        console.awaitSaid("The values may be secret and are not stored.");
        assertThat(console.says("2GiB")).isTrue();
        console.click("#history-show-map");
        assertThat(moments).containsExactly(entries().get(4).at().plusSeconds(2));
        console.photograph("history-light");
        Desktop.act(() -> console.shell().look().show(Theme.DARK));
        select(5);
        console.awaitSaid("Created instance build-1");
        console.photograph("history-dark");
        Desktop.act(() -> {
            console.shell().look().show(Theme.LIGHT);
            console.shell().speak(Language.JAPANESE);
        });
        console.awaitSaid("プロファイル default を変更");
        awaitEntries(8);
        select(4);
        console.photograph("history-ja");
    }

    @Test
    @Tag("small")
    void searchesFiltersFollowsAndExports() {
        open();
        select(4);
        console.photograph("history-small");
        console.click("#history-failures");
        awaitEntries(2);
        console.click("#history-failures");
        console.type("#history-search", "snapshot");
        awaitEntries(1);
        happen("instance-snapshot-deleted", "/1.0/instances/db-01/snapshots/nightly", "backup");
        awaitEntries(2);
        run("history.action.csv");
        await().atMost(PATIENCE).until(() -> Files.exists(folder.resolve("pileus-history.csv")));
        assertThat(folder.resolve("pileus-history.csv")).content().hasLineCount(3);
    }

    @Test
    void turnsRecordingOffAndDeletesAfterAsking() throws Exception {
        open();
        await().atMost(PATIENCE)
                .until(() -> FxThread.ask(() -> console.activity().events().size() == 8));
        run("history.action.off");
        console.awaitSaid("Recording is off for this cluster.");
        run("history.action.delete");
        assertThat(store.find(HistoryQuery.ALL, 99)).hasSize(8);
        console.click("#history-delete");
        console.awaitSaid("Nothing has been recorded yet.");
        assertThat(store.path()).doesNotExist();
        await().atMost(PATIENCE)
                .until(() -> FxThread.ask(() -> console.activity().events().isEmpty()));
        console.photograph("history-empty");
    }

    @Test
    void reportsADamagedFileOnceAndListsRecentChanges() throws Exception {
        var history = open();
        Desktop.act(() -> console.shell().inspector().set(Optional.of(new RecentChanges(history))));
        Desktop.act(() -> console.shell().inspectorNeeded().set(true));
        console.awaitSaid("Starting web-03 failed: Failed to start device");
        Files.writeString(store.path(), "damaged ".repeat(100));
        happen("instance-stopped", "/1.0/instances/web-01", "root");
        console.awaitSaid("The history file was damaged and is kept as");
        happen("instance-started", "/1.0/instances/web-01", "root");
        awaitEntries(1);
        assertThat(FxThread.ask(() -> console.shell().notices().size())).isEqualTo(1);
    }

    private ClusterHistory open() {
        var history =
                FxThread.ask(() -> new ClusterHistory(console.shell(), new Tasks(), lifetime));
        Desktop.act(() -> {
            console.shell().notices().clear();
            history.showMomentsWith(moments::add);
            var view = new HistoryView(history, lifetime);
            view.chooseFilesWith(name -> Optional.of(folder.resolve(name)));
            view.offer(new ActivityFeed(console.activity(), console.cluster()), SampleCluster.NOW);
            history.follow(recorder);
            console.shell().views().show(View.Place.HISTORY);
        });
        awaitEntries(8);
        return history;
    }

    private void run(String id) {
        Desktop.act(() ->
                console.shell().actions().offeredFor(new Entity.Console()).stream()
                        .filter(action -> action.id().equals(id))
                        .findFirst()
                        .orElseThrow()
                        .run()
                        .accept(new Entity.Console()));
    }

    private void select(int row) {
        var list = console.find("#history-entries", ListView.class);
        Desktop.act(() -> list.getSelectionModel().select(row));
    }

    private List<RecordedEntry> entries() {
        ListView<?> list = console.find("#history-entries", ListView.class);
        return FxThread.ask(() -> list.getItems().stream().map(RecordedEntry.class::cast).toList());
    }

    private void awaitEntries(int count) {
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(entries()).hasSize(count));
    }

    private void begin() {
        recorder = new HistoryRecorder(store, List.of(), () -> now, HistoryRecorder.SIZE_LIMIT);
        write();
    }

    private void happen(String action, String source, String user) {
        now = now.plusSeconds(21);
        var requestor = Map.of("username", user, "protocol", "tls", "address", "10.0.9.4:51544");
        var lifecycle = Map.of("action", action, "source", source, "requestor", requestor);
        recorder.hear(
                new Event(Event.LIFECYCLE, now, "node1", "", Json.mapper().valueToTree(lifecycle)));
        write();
    }

    private void write() {
        var sample = SampleCluster.image();
        var profiles = List.of(new Profile("default", "", profile, Map.of(), List.of(), "default"));
        recorder.see(
                new ClusterImage(
                        now,
                        sample.link(),
                        sample.server(),
                        sample.cluster(),
                        sample.members(),
                        sample.groups(),
                        instances,
                        operations,
                        List.of(),
                        sample.certificates(),
                        List.of(),
                        new ClusterDefinitions(
                                List.of(), List.of(), List.of(), Map.of(), profiles, List.of()),
                        Set.of(),
                        Observations.NONE));
        recorder.flush();
    }
}
