package dev.pileus.desktop.views;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleActions;
import dev.pileus.desktop.SampleCluster;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.testkit.Slow;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javafx.collections.ListChangeListener;
import javafx.event.Event;
import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.control.ScrollBar;
import javafx.scene.control.TableView;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Tables in the window, used with mouse and keyboard.
@ExtendWith(Desktop.class)
@Slow
class TableIT {
    @TempDir private static Path settings;

    private final SampleConsole console = SampleConsole.usual(settings);

    @BeforeEach
    void showInstances() {
        Desktop.act(() -> console.shell().views().show(View.Place.INSTANCES));
        Desktop.settle();
    }

    @AfterEach
    void close() {
        console.close();
    }

    @Test
    void filtersByWordsFieldsAndExclusions() {
        type("status:running location:node1 -web-03");

        assertThat(names()).hasSize(7).contains("web-01").doesNotContain("web-03", "web-09");
        assertThat(console.says("7 of 42")).isTrue();
    }

    @Test
    void filtersByWhatARowSaysNow() {
        type("running");
        assertThat(names()).contains("web-01");

        console.show(stopped());

        assertThat(names()).doesNotContain("web-01");
    }

    @Test
    void saysSoWhenNothingMatchesAndOffersAWayBack() {
        type("nothing-is-called-so");
        assertThat(console.says("Nothing matches “nothing-is-called-so”")).isTrue();
        console.photograph("view-instances-unmatched");

        console.robot().clickOn("Clear the filter");

        assertThat(names()).hasSize(42);
    }

    /// Counts the two things that take quadratic time: a notification for each selected row, and
    /// the table's own sorting, after which it compares each selected row with every other.
    @Test
    void selectsAndSortsTwentyThousandRows() {
        console.show(
                SampleCluster.with(
                        IntStream.range(0, 20_000)
                                .mapToObj(number -> instance("web-" + (20_000 - number)))
                                .toList()));
        var notifications = new AtomicInteger();
        var ownSorts = new AtomicInteger();
        Desktop.act(() -> {
            table().getSelectionModel()
                    .getSelectedItems()
                    .addListener((ListChangeListener<Object>) _ -> notifications.incrementAndGet());
            table().setSortPolicy(_ -> ownSorts.incrementAndGet() > 0);
        });

        Desktop.act(() -> table().getSelectionModel().selectAll());
        clickOnHeader("NAME");
        Desktop.settle();

        assertThat(notifications).hasValueBetween(1, 10);
        assertThat(ownSorts).hasValue(0);
        assertThat(names()).startsWith("web-1", "web-2");
        assertThat(FxThread.ask(() -> table().getSelectionModel().getSelectedIndices().size()))
                .isEqualTo(20_000);
        assertThat(console.says("and 19,900 more")).isTrue();
        console.photograph("view-instances-all-selected");
        var thumb =
                FxThread.ask(() -> table().lookup(".scroll-bar:vertical .thumb").getLayoutBounds());
        assertThat(thumb.getHeight()).isGreaterThan(20);
    }

    @Test
    void sortsNamesAsPeopleCount() {
        console.show(with(List.of(instance("web-100"), instance("web-20"))));

        clickOnHeader("NAME");
        type("web-");

        assertThat(names()).startsWith("web-01").endsWith("web-09", "web-20", "web-100");
    }

    @Test
    void keepsSelectionAndScrollPositionThroughUpdates() {
        Desktop.act(() -> {
            table().scrollTo(20);
            table().getSelectionModel().select(25);
        });
        Desktop.settle();
        var first = firstShown();
        var selected = selected();

        console.show(stopped());
        console.show(with(List.of(instance("zz-new"))));

        assertThat(selected()).isEqualTo(selected);
        assertThat(firstShown()).isEqualTo(first);
        assertThat(console.shell().selection().entity().get()).isEqualTo(selected);
    }

    /// Columns that fit need no scroll bar, also when the inspector takes some of the room.
    @Test
    void hasNoScrollBarForColumnsThatFit() {
        type("web-01");
        Desktop.act(
                () -> console.shell().selection().select(new Entity.Instance("default", "web-01")));
        Desktop.settle();

        assertThat(scrollsSideways()).isFalse();
    }

    private boolean scrollsSideways() {
        return FxThread.ask(() ->
                table().lookupAll(".scroll-bar").stream()
                        .filter(ScrollBar.class::isInstance)
                        .map(ScrollBar.class::cast)
                        .anyMatch(bar ->
                                bar.isVisible() && bar.getOrientation() == Orientation.HORIZONTAL));
    }

    @Test
    void losesTheSelectionWithItsRow() {
        Desktop.act(
                () -> console.shell().selection().select(new Entity.Instance("default", "web-01")));

        console.show(without("web-01"));

        assertThat(selected()).isEmpty();
        assertThat(console.shell().selection().entity().get()).isEmpty();
    }

    @Test
    void deselectsWhatTheFilterHides() {
        Desktop.act(() -> table().getSelectionModel().selectAll());

        type("web-01");

        assertThat(console.shell().selection().entity().get())
                .contains(new Entity.Instance("default", "web-01"));
        Desktop.act(() -> table().getSelectionModel().clearSelection());
        assertThat(console.shell().selection().entity().get()).isEmpty();
    }

    @Test
    void deselectsWhatAnotherViewDoesNotShow() {
        Desktop.act(() -> table().getSelectionModel().select(0));

        Desktop.act(() -> console.shell().views().show(View.Place.STORAGE));

        assertThat(console.shell().selection().entity().get()).isEmpty();
    }

    @Test
    void marksWhatIsSelectedElsewhere() {
        Desktop.act(() ->
                console.shell().selection().select(new Entity.Instance("default", "batch-05")));
        Desktop.settle();

        assertThat(selected()).contains(new Entity.Instance("default", "batch-05"));
    }

    @Test
    void offersActionsInTheContextMenu() {
        var actions = SampleActions.in(console.shell().actions());
        Desktop.act(() -> console.shell().views().show(View.Place.MEMBERS));
        Desktop.settle();

        console.robot().clickOn("node3", MouseButton.SECONDARY).clickOn("Edit…");

        assertThat(actions.done()).containsExactly("edit node3");
    }

    @Test
    void opensTheInspectorWithEnter() {
        Desktop.act(() -> console.shell().inspectorOpen().set(false));

        console.robot().clickOn("web-02").push(KeyCode.ENTER);

        assertThat(FxThread.ask(() -> console.shell().inspectorOpen().get())).isTrue();
    }

    @Test
    void opensAPageThatAnotherSelectionOrItsLinkCloses() {
        console.robot().clickOn("web-02").push(KeyCode.ENTER);
        console.awaitClickable("#page-back");
        assertThat(console.saidIn(".entity-page")).contains("web-02", "Overview");
        assertThat(console.shows(".inspector")).isFalse();
        console.assertNothingCut(".entity-page");
        console.photograph("instance-page");

        console.click("#page-back");
        assertThat(console.shows(".entity-page")).isFalse();
        console.robot().push(KeyCode.ENTER);
        console.awaitClickable("#page-back");
        Desktop.act(
                () -> console.shell().selection().select(new Entity.Instance("default", "web-01")));
        assertThat(console.shows(".entity-page")).isFalse();
    }

    @Test
    void opensAPageByADoubleClickOnlyOnARow() {
        console.robot().clickOn("web-02");
        console.robot().doubleClickOn(console.middleOf(".entity-table .column-header-background"));
        assertThat(console.shows(".entity-page")).isFalse();
        console.robot().doubleClickOn(console.middleOf(".entity-table"));
        console.awaitClickable("#page-back");
    }

    @Test
    void leavesTheFilterWithoutAMouse() {
        type("gpu-train-03");
        console.robot().push(KeyCode.DOWN).push(KeyCode.DOWN);
        assertThat(selected()).contains(new Entity.Instance("default", "gpu-train-03"));

        console.robot().clickOn("#filter").push(KeyCode.ESCAPE);
        Desktop.settle();
        assertThat(names()).hasSizeGreaterThan(1);
    }

    @Test
    void saysWhyThereAreNoRows() {
        console.show(SampleCluster.withoutWarnings("not authorized"));
        Desktop.act(() -> console.shell().views().show(View.Place.WARNINGS));
        Desktop.settle();
        console.photograph("view-warnings-unread");

        assertThat(console.says("This could not be read")).isTrue();
        assertThat(console.says("not authorized")).isTrue();
    }

    @Test
    void givesThePlainCauseOfAnOutage() {
        console.show(SampleCluster.withoutWarnings("context deadline exceeded"));
        Desktop.act(() -> console.shell().views().show(View.Place.WARNINGS));
        Desktop.settle();

        assertThat(console.says("the server has run out of time")).isTrue();
    }

    @Test
    void holdsTwentyThousandInstances() {
        var many =
                IntStream.range(0, 20_000)
                        .mapToObj(number ->
                                SampleCluster.instance(
                                        "many-" + number, "node" + (number % 5 + 1), true))
                        .toList();
        console.show(SampleCluster.with(many));

        type("location:node3 many-7");

        assertThat(names()).contains("many-7", "many-77");
    }

    /// The headless platform calls every click of its robot a trigger for menus, which headers
    /// leave alone.
    private void clickOnHeader(String title) {
        Node header = FxThread.ask(() -> console.robot().lookup(title).query());
        Desktop.act(() -> {
            for (var kind : List.of(MouseEvent.MOUSE_PRESSED, MouseEvent.MOUSE_RELEASED)) {
                Event.fireEvent(
                        header,
                        new MouseEvent(
                                kind,
                                1,
                                1,
                                1,
                                1,
                                MouseButton.PRIMARY,
                                1,
                                false,
                                false,
                                false,
                                false,
                                kind == MouseEvent.MOUSE_PRESSED,
                                false,
                                false,
                                false,
                                false,
                                true,
                                null));
            }
        });
    }

    private void type(String filter) {
        console.robot().clickOn("#filter").write(filter);
        Desktop.settle();
    }

    private TableView<?> table() {
        return console.find("#table-instances", TableView.class);
    }

    private List<String> names() {
        return FxThread.ask(() ->
                table().getItems().stream()
                        .map(row -> ((EntityRow<?>) row).entity().name())
                        .toList());
    }

    private Optional<Subject> selected() {
        return FxThread.ask(() ->
                Optional.ofNullable(table().getSelectionModel().getSelectedItem())
                        .map(row -> ((EntityRow<?>) row).entity()));
    }

    private int firstShown() {
        var flow = console.find("#table-instances .virtual-flow", VirtualFlow.class);
        return FxThread.ask(() -> flow.getFirstVisibleCell().getIndex());
    }

    private static ClusterImage with(List<Instance> more) {
        var instances = new ArrayList<>(SampleCluster.image().instances());
        instances.addAll(more);
        return SampleCluster.with(instances);
    }

    private static ClusterImage without(String name) {
        return SampleCluster.with(
                SampleCluster.image().instances().stream()
                        .filter(instance -> !instance.name().equals(name))
                        .toList());
    }

    /// The same instances, all of them stopped.
    private static ClusterImage stopped() {
        return SampleCluster.with(
                SampleCluster.image().instances().stream()
                        .map(instance ->
                                SampleCluster.instance(instance.name(), instance.location(), false))
                        .toList());
    }

    private static Instance instance(String name) {
        return SampleCluster.instance(name, "node1", true);
    }
}
