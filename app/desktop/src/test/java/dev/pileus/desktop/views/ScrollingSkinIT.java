package dev.pileus.desktop.views;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleCluster;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.shell.View;
import dev.pileus.testkit.Slow;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.layout.Region;
import javafx.scene.paint.Paint;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Reused rows are not styled again, so their colours are read right after the layout of a scroll.
@ExtendWith(Desktop.class)
@Slow
class ScrollingSkinIT {
    @TempDir private static Path settings;

    private final SampleConsole console = SampleConsole.usual(settings);

    @AfterEach
    void close() {
        console.close();
    }

    @Test
    void showsTheStatesOfTheNewInstancesAtOnce() {
        var table = open(View.Place.INSTANCES, "#table-instances");
        console.show(
                SampleCluster.with(
                        IntStream.range(0, 400)
                                .mapToObj(number ->
                                        SampleCluster.instance(
                                                "web-" + number, "node1", number < 200))
                                .toList()));
        Desktop.act(() -> table.getSelectionModel().select(1));
        var stopped = coloursAfterScrolling(table, 300, ".dot");
        var running = coloursAfterScrolling(table, 100, ".dot");
        var selected = coloursAfterScrolling(table, 0, ".dot");

        assertThat(stopped).hasSize(2).isNotEqualTo(running);
        assertThat(running).hasSize(2);
        assertThat(selected).hasSize(3).containsAll(running);
        assertThat(coloursAfterScrolling(table, 300, ".dot")).isEqualTo(stopped);
    }

    @Test
    void showsNearlyFullPoolsAtOnce() {
        console.show(
                SampleCluster.withPoolUsage(
                        IntStream.range(0, 200)
                                .mapToObj(number -> number < 100 ? 40 : 95)
                                .toList()));
        var table = open(View.Place.STORAGE, "#pool-usage");
        var full = coloursAfterScrolling(table, 150, ".bar");
        var roomy = coloursAfterScrolling(table, 20, ".bar");

        assertThat(full).hasSize(2).isNotEqualTo(roomy);
        assertThat(roomy).hasSize(2);
        assertThat(coloursAfterScrolling(table, 150, ".bar")).isEqualTo(full);
        Desktop.act(() -> table.scrollTo(95));
        console.photograph("pool-usage-scrolled");
    }

    private TableView<?> open(View.Place place, String selector) {
        Desktop.act(() -> console.shell().views().show(place));
        Desktop.settle();
        return console.robot().lookup(selector).queryTableView();
    }

    private static Set<Paint> coloursAfterScrolling(TableView<?> table, int index, String graphic) {
        Desktop.settle();
        return FxThread.ask(() -> {
            table.scrollTo(index);
            table.layout();
            return table.lookupAll(".table-row-cell").stream()
                    .filter(row -> row.isVisible() && ((TableRow<?>) row).getIndex() >= 0)
                    .flatMap(row -> Stream.of(row, row.lookup(graphic)))
                    .map(node -> ((Region) node).getBackground().getFills().getFirst().getFill())
                    .collect(Collectors.toSet());
        });
    }
}
