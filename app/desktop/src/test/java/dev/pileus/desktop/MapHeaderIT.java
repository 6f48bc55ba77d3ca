package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.text.Language;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Path;
import java.util.Objects;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The map's header with the actions of a connected cluster.
@ExtendWith(Desktop.class)
@RealPileus
class MapHeaderIT {
    @TempDir private Path settings;

    @Test
    void offersTheJobsInOneMenuAndFitsBesideTheInspector(PileusCluster cluster) throws Exception {
        try (var window = new LiveConsole(settings)) {
            window.connect(cluster.socket("m1"), _ -> true);
            window.clickCard("m1");
            Desktop.photograph(window.scene(), "map-header");

            window.click("#map-maintenance");
            var menu = (MenuButton) window.node("#map-maintenance");
            assertThat(
                            FxThread.ask(() ->
                                    menu.getItems().stream()
                                            .map(MenuItem::getId)
                                            .filter(Objects::nonNull)
                                            .toList()))
                    .containsExactly(
                            "menu-cluster-balance",
                            "menu-rolling-start",
                            "menu-cluster-shutdown",
                            "menu-what-if");
            window.robot().push(KeyCode.ESCAPE);
            Desktop.settle();
            assertThat(FxThread.ask(menu::isShowing)).isFalse();
            assertThat(window.shows("#inspector")).isTrue();

            for (var language : Language.values()) {
                Desktop.act(() -> window.console().shell().speak(language));
                window.assertNothingCut("#view");
            }
            window.resize(1100, 700);
            Desktop.photograph(window.scene(), "map-header-small");
        }
    }
}
