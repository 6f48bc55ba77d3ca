package dev.pileus.desktop.definitions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.pileus.api.ConfigKeys;
import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleCluster;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.shell.Content;
import dev.pileus.model.definitions.ConfigOptions;
import dev.pileus.model.definitions.ConfigOptions.ConfigOption;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import javafx.geometry.Bounds;
import javafx.scene.control.CheckBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// LVM has the most keys per member, and no server on a machine without device mapper offers it.
@ExtendWith(Desktop.class)
class MemberGridIT {
    @TempDir private Path settings;

    @Test
    void keepsAllColumnsInSightAndBelowTheirHeads() {
        var keys =
                ConfigOptions.of(new ConfigKeys(Map.of()), "storage", "lvm").stream()
                        .filter(ConfigOption::perMember)
                        .toList();
        var grid =
                new MemberGrid(
                        "lvm", keys, SampleCluster.image().members().subList(0, 3), Map.of());
        Content narrow =
                (messages, shown) -> {
                    var page = new VBox(grid.draw(messages, shown));
                    page.getStylesheets().add("/css/wizard.css");
                    page.setMaxSize(560, Region.USE_PREF_SIZE);
                    return page;
                };
        try (var console = SampleConsole.usual(settings)) {
            Desktop.act(() -> console.shell().dialog().set(Optional.of(narrow)));
            console.awaitClickable("#source-wipe-node1");
            Desktop.settle();

            assertThat(bounds(console, "#source-wipe-node1").getMaxX())
                    .isLessThanOrEqualTo(bounds(console, "#member-grid").getMaxX());
            assertThat(bounds(console, "#lvm-vg_name-node1").getMinX())
                    .isCloseTo(bounds(console, "#head-lvm-vg_name").getMinX(), within(3.0));
        }
    }

    private static Bounds bounds(SampleConsole console, String selector) {
        var node = console.node(selector);
        return FxThread.ask(() -> node.localToScene(node.getLayoutBounds()));
    }

    @Test
    void ticksASwitchThatTheServerSpellsOtherwise() {
        var keys =
                ConfigOptions.of(new ConfigKeys(Map.of()), "storage", "lvm").stream()
                        .filter(ConfigOption::perMember)
                        .toList();
        var grid =
                new MemberGrid(
                        "lvm", keys, SampleCluster.image().members().subList(0, 3), Map.of());
        grid.restore(Map.of("node1", Map.of("source.wipe", "yes")));
        Content page = (messages, shown) -> new VBox(grid.draw(messages, shown));
        try (var console = SampleConsole.usual(settings)) {
            Desktop.act(() -> console.shell().dialog().set(Optional.of(page)));
            console.awaitClickable("#source-wipe-node1");

            var wipe = (CheckBox) console.node("#source-wipe-node1");
            assertThat(FxThread.ask(wipe::isSelected)).isTrue();
        }
    }
}
