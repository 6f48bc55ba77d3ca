package dev.pileus.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import dev.pileus.testkit.Slow;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.layout.Region;
import javafx.stage.Window;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ExtendWith(Desktop.class)
@Slow
class TopBarIT {
    @TempDir private static Path settings;

    @ParameterizedTest
    @CsvSource({"800x560,en", "800x560,ja", "1024x700,en", "1024x700,ja", "1200x800,ja"})
    void nothingIsPushedOutOfANarrowWindow(String size, String language) {
        var place = Desktop.fresh(settings);
        try (var console = SampleConsole.open(place, "--size", size, "--lang", language)) {
            console.photograph("narrow-" + size + "-" + language);
            double width = FxThread.ask(() -> console.scene().getWidth());
            for (var part : new String[] {".brand-mark", ".picker", "#settings", ".navigation"}) {
                var bounds = inScene(console.find(part, Node.class));
                assertThat(bounds.getMinX()).as(part).isNotNegative();
                assertThat(bounds.getMaxX()).as(part).isLessThanOrEqualTo(width);
            }
            var uncut =
                    FxThread.ask(() ->
                            console.scene().getRoot().lookupAll(".pill").stream()
                                    .filter(Node::isVisible)
                                    .map(Region.class::cast)
                                    .allMatch(pill -> pill.getWidth() >= pill.prefWidth(-1) - 1));
            assertThat(uncut).as("pills").isTrue();
        }
    }

    @Test
    void settingsOpenUnderTheirButton() {
        // menus stay on the screen, which is 1000 pixels wide where there is no display
        try (var console =
                SampleConsole.open(Desktop.fresh(settings), "--lang", "en", "--size", "1000x800")) {
            var button = console.find("#settings", Node.class);
            console.robot().clickOn(button);
            Desktop.settle();
            var right =
                    FxThread.ask(() -> button.localToScreen(button.getLayoutBounds()).getMaxX());
            var menu =
                    FxThread.ask(() ->
                            Window.getWindows().stream()
                                    .filter(ContextMenu.class::isInstance)
                                    .findFirst()
                                    .orElseThrow());

            assertThat(menu.getX() + menu.getWidth()).isBetween(right - 2, right + 2);
        }
    }

    @ParameterizedTest
    @CsvSource({"en", "ja"})
    void aSmallWindowCutsNeitherTheProjectNorTheRebootVerdict(String language) {
        try (var console =
                SampleConsole.open(
                        Desktop.fresh(settings), "--size", "1100x700", "--lang", language)) {
            var shell = console.shell();
            Desktop.act(() -> {
                shell.projects().offer(List.of("default", "shop"));
                shell.selection().select(new Entity.Member("node3"));
            });
            console.awaitClickable(".inspector #reboot");
            console.photograph("small-" + language);
            assertThat(inScene(console.node(".column-status")).getMaxX())
                    .isLessThan(inScene(console.node("#view")).getMaxX());

            assertThat(FxThread.ask(console.find("#project .label", Label.class)::isTextTruncated))
                    .isFalse();
            assertThat(FxThread.ask(console.find("#clusterName", Label.class)::isTextTruncated))
                    .isFalse();
            assertThat(inScene(console.node("#settings")).getMaxX()).isLessThanOrEqualTo(1100);
            assertThat(inScene(console.node(".inspector #reboot")).getMaxY())
                    .isLessThan(inScene(console.node(".inspector-scroll")).getMaxY());
        }
    }

    @Test
    void showsTheWorstFindingWholeOrAsACount() {
        var finding = "The database survives no further failure";
        try (var console =
                SampleConsole.open(Desktop.fresh(settings), "--size", "1440x900", "--lang", "en")) {
            var pill = console.find("#health-pill", Labeled.class);
            var search = inScene(console.node("#search")).getMinX();
            for (var text : List.of(finding.repeat(5), finding)) {
                var words = Phrase.verbatim(text);
                var worst = new Pill(Tone.DANGER, words, Phrase.verbatim("4"), words);
                Desktop.act(() -> console.shell().health().set(Optional.of(worst)));
                Desktop.settle();

                assertThat(FxThread.ask(pill::getText))
                        .isEqualTo(text.equals(finding) ? finding : "4");
                assertThat(FxThread.ask(pill::isTextTruncated)).isFalse();
                assertThat(inScene(console.node("#search")).getMinX()).isEqualTo(search);
                assertThat(inScene(console.node("#settings")).getMaxX()).isLessThanOrEqualTo(1440);
            }
            console.photograph("top-bar-finding");
        }
    }

    private static Bounds inScene(Node node) {
        return FxThread.ask(() -> node.localToScene(node.getLayoutBounds()));
    }
}
