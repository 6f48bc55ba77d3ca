package dev.pileus.desktop.map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Instance;
import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleCluster;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.history.ClusterHistory;
import dev.pileus.desktop.history.timeline.TimeSlider;
import dev.pileus.desktop.shell.View;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.history.HistoryRecorder;
import dev.pileus.model.history.HistoryStore;
import dev.pileus.model.history.timeline.TimelineTrack;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Phrase;
import dev.pileus.testkit.Slow;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.geometry.Point2D;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.stage.Window;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;

/// The time slider on a day of the sample cluster, recorded in a real history file.
@ExtendWith(Desktop.class)
@Slow
class TimeSliderIT {
    private static final Instant EVENING = Instant.parse("2026-11-19T16:00:00Z");
    private static final Instant CLOSED = Instant.parse("2026-11-19T19:00:00Z");
    private static final Instant MORNING = Instant.parse("2026-11-20T09:00:00Z");
    private static final Instant BEFORE_EVACUATION = Instant.parse("2026-11-20T13:52:00Z");
    private static final String SLIDER = "#timeline-slider";

    @TempDir private static Path folder;
    private static HistoryRecorder recorder;
    private static volatile Instant now = EVENING;

    private final Lifetime lifetime = new Lifetime();
    private final NotedActions actions = new NotedActions();

    @SuppressWarnings("NullAway.Init") // each test begins with open
    private SampleConsole console;

    @SuppressWarnings("NullAway.Init")
    private TimeSlider slider;

    @BeforeAll
    static void recordADay() {
        var store = new HistoryStore(folder.resolve("sample.db"));
        var usual = SampleCluster.image();
        recorder = recorder(store);
        record(usual, EVENING.plusSeconds(2400));
        record(withNew(usual, "build-7"), EVENING.plusSeconds(6000));
        record(SampleCluster.without("node6"), CLOSED);
        recorder.close();
        now = MORNING;
        recorder = recorder(store);
        record(withNew(SampleCluster.without("node6"), "report"), MORNING.plusSeconds(3000));
        record(SampleCluster.evacuated("node4"), MORNING.plusSeconds(7200));
        record(usual, BEFORE_EVACUATION.plusSeconds(540));
        record(present(), SampleCluster.NOW);
    }

    private static HistoryRecorder recorder(HistoryStore store) {
        return new HistoryRecorder(
                store, List.of(new TimelineTrack()), () -> now, HistoryRecorder.SIZE_LIMIT);
    }

    /// Records an image from now until a moment, with heartbeats as seldom as they may be.
    private static void record(ClusterImage image, Instant until) {
        recorder.see(image);
        recorder.flush();
        while (now.isBefore(until)) {
            var next = now.plusSeconds(30);
            now = next.isAfter(until) ? until : next;
            recorder.flush();
        }
    }

    private static ClusterImage withNew(ClusterImage image, String name) {
        var instances = new ArrayList<>(image.instances());
        instances.add(SampleCluster.instance(name, "node3", true));
        return image.withInstances(instances);
    }

    /// Returns the cluster after node2 was evacuated to node5, and an instance was created.
    private static ClusterImage present() {
        var image = SampleCluster.evacuated("node2");
        var moved = image.instances().stream().map(TimeSliderIT::offNode2).toList();
        return withNew(image.withInstances(moved), "cache-9");
    }

    private static Instance offNode2(Instance one) {
        return one.location().equals("node2")
                ? SampleCluster.instance(one.name(), "node5", one.isRunning())
                : one;
    }

    private void open(String size, HistoryRecorder shown) {
        console =
                SampleConsole.open(
                        Desktop.fresh(folder), "--theme", "light", "--lang", "en", "--size", size);
        console.show(present());
        Desktop.act(() -> {
            var shell = console.shell();
            var tasks = new Tasks();
            var map = new MapView(shell, console.cluster(), actions);
            var history = new ClusterHistory(shell, tasks, lifetime);
            slider = new TimeSlider(shell, console.cluster(), map, history);
            slider.offer(Desktop.CLOCK, tasks, lifetime);
            shell.views().add(map.view(), lifetime);
            history.follow(shown);
        });
        Desktop.settle();
        assertThat(console.shows("#timeline")).isFalse();
        console.click("#map-slider");
    }

    private void open(String size) {
        open(size, recorder);
        await().atMost(Duration.ofSeconds(45)).until(() -> console.shows(SLIDER));
    }

    @AfterEach
    void close() {
        Desktop.act(lifetime::close);
        console.close();
    }

    @Test
    void showsAMomentAndComparesItWithNow() {
        open("1440x900");
        console.photograph("timeline-live");
        var quorum = text("#quorum");

        show(BEFORE_EVACUATION, "The map at 13:52:00 today");

        assertThat(text("#timeline-since")).startsWith("Read only. Since then: node2 evacuated, ");
        assertThat(text("#map-date")).isEqualTo("As of 13:52");
        assertThat(console.node("#card-node2")).isInstanceOf(MemberCard.class);
        assertThat(text("#quorum")).isEqualTo(quorum);
        console.photograph("timeline-past");

        console.click("#timeline-compare");
        console.awaitSaid("evacuated now");
        console.awaitSaid("cache-9 was created");
        assertThat(console.shows("#card-node2 .instance-ring")).isTrue();
        assertThat(console.shows("#card-node1 .instance-ring")).isFalse();
        console.photograph("timeline-compare");
        Desktop.act(() -> console.shell().look().show(Theme.DARK));
        console.photograph("timeline-dark");
        Desktop.act(() -> console.shell().look().show(Theme.LIGHT));
        Desktop.act(() -> console.shell().speak(Language.JAPANESE));
        console.awaitSaid("今日 13:52:00 のマップ");
        console.photograph("timeline-ja");

        console.click("#timeline-live");
        awaitLive();
        assertThat(console.shows(".instance-ring")).isFalse();
    }

    @Test
    void nothingOnAPastMapActsAndNoVerdictIsShown() {
        open("1440x900");
        var ran = new CopyOnWriteArrayList<Subject>();
        Desktop.act(() -> {
            var title = Phrase.verbatim("Evacuate");
            var action =
                    Action.of(
                            "probe",
                            title,
                            MaterialDesignS.STOP,
                            Entity.Member.class::isInstance,
                            ran::add);
            console.shell().actions().add(action.on("E"), lifetime);
            console.shell().selection().select(new Entity.Member("node3"));
        });
        console.awaitSaid("Safe to reboot?");

        show(MORNING.plusSeconds(4000), "The map at 10:06:40 today");
        var robot = console.robot();
        var card = console.middleOf("#card-node3");
        robot.clickOn(card).type(KeyCode.E, KeyCode.RIGHT, KeyCode.ENTER);
        robot.doubleClickOn(card);
        robot.doubleClickOn(card.add(0, 120));
        robot.clickOn(card, MouseButton.SECONDARY);
        robot.clickOn(console.middleOf("#card-node4"), MouseButton.SECONDARY);
        drag(console.middleOf("#card-node4"), card);
        drag(card, console.middleOf("#maintenance-tray"));

        assertThat(FxThread.ask(() -> List.copyOf(actions.asked()))).isEmpty();
        assertThat(ran).isEmpty();
        assertThat(FxThread.ask(() -> List.copyOf(Window.getWindows())))
                .noneMatch(ContextMenu.class::isInstance);
        assertThat(console.says("Safe to reboot?")).isFalse();
        assertThat(console.shows("#map-maintenance")).isFalse();
        console.click("#byRaft");
        assertThat(console.shows(".raft-figure")).isFalse();

        Desktop.act(() -> console.shell().selection().select(new Entity.Member("node3")));
        awaitLive();
        console.awaitSaid("Safe to reboot?");
        assertThat(console.shows(".raft-figure")).isTrue();
    }

    @Test
    void aMomentInAGapShowsNoMembers() {
        open("1440x900");

        console.robot().clickOn(console.middleOf(".slider-gap"));

        await().atMost(Duration.ofSeconds(45)).until(() -> console.shows("#map-absence"));
        assertThat(text("#map-absence"))
                .isEqualTo(
                        "Not recorded from 2026-11-19 19:00 to 09:00. Net difference: report created.");
        assertThat(console.shows(".member-card")).isFalse();
        assertThat(console.shows(".tray-card")).isFalse();
        console.photograph("timeline-gap");

        Desktop.act(() -> console.shell().views().show(View.Place.MEMBERS));
        Desktop.act(() -> console.shell().views().show(View.Place.MAP));
        awaitLive();
    }

    @Test
    void worksByKeysAndByDragInASmallWindow() {
        open("1100x700");
        console.photograph("timeline-small-live");
        Desktop.act(console.node(SLIDER)::requestFocus);

        press(KeyCode.LEFT, "The map at 14:01:00 today");
        press(KeyCode.LEFT, "The map at 11:00:00 today");
        assertThat(FxThread.ask(console.node(SLIDER)::getAccessibleText))
                .contains("11:00", "node2");
        console.click("#timeline-compare");
        console.awaitSaid("node2 was evacuated");
        console.photograph("timeline-small");
        Desktop.act(console.node(SLIDER)::requestFocus);
        press(KeyCode.HOME, "The map at 16:00:00 yesterday");
        press(KeyCode.RIGHT, "The map at 16:40:00 yesterday");
        console.robot().type(KeyCode.ESCAPE);
        awaitLive();

        var thumb = console.middleOf(".slider-thumb");
        drag(thumb, thumb.add(-150, 0));
        await().atMost(Duration.ofSeconds(45)).until(() -> console.shows("#map-date"));
        Desktop.settle();
        assertThat(console.middleOf(".slider-thumb").distance(thumb.add(-150, 0))).isLessThan(5);
        drag(console.middleOf(".slider-thumb"), thumb.add(20, 0));
        awaitLive();
    }

    @Test
    void hidingTheSliderReturnsToThePresentAndAPastMomentShowsIt() {
        open("1440x900");
        show(BEFORE_EVACUATION, "The map at 13:52:00 today");

        console.click("#map-slider");
        awaitLive();
        assertThat(console.shows(SLIDER)).isFalse();

        show(BEFORE_EVACUATION, "The map at 13:52:00 today");
        assertThat(console.shows(SLIDER)).isTrue();
    }

    @Test
    void saysWhyThereIsNoSliderWhileNothingIsRecorded() throws Exception {
        try (var off = recorder(new HistoryStore(folder.resolve("off.db")))) {
            off.turn(false);
            open("1100x700", off);

            console.awaitSaid("the history of this cluster is turned off");
            assertThat(console.shows(SLIDER)).isFalse();
        }
    }

    private void show(Instant moment, String title) {
        Desktop.act(() -> slider.show(moment));
        console.awaitSaid(title);
        Desktop.settle();
    }

    private void press(KeyCode key, String title) {
        console.robot().type(key);
        console.awaitSaid(title);
    }

    private void drag(Point2D from, Point2D to) {
        console.robot().moveTo(from).press(MouseButton.PRIMARY).moveTo(to);
        Desktop.settle();
        console.robot().release(MouseButton.PRIMARY);
        Desktop.settle();
    }

    private void awaitLive() {
        await().atMost(Duration.ofSeconds(45)).until(() -> !console.shows("#map-date"));
        Desktop.settle();
        assertThat(console.shows("#timeline-live")).isFalse();
        assertThat(console.shows("#map-maintenance")).isTrue();
    }

    private String text(String selector) {
        return FxThread.ask(console.find(selector, Labeled.class)::getText);
    }
}
