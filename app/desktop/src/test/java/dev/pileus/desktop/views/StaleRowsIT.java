package dev.pileus.desktop.views;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleCluster;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.shell.View;
import java.nio.file.Path;
import javafx.scene.layout.Region;
import javafx.scene.paint.Color;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(Desktop.class)
class StaleRowsIT {
    @Test
    void aRowIsGreenOnlyWhileItsListIsCurrent(@TempDir Path settings) {
        try (var console = SampleConsole.usual(settings)) {
            Desktop.act(() -> console.shell().views().show(View.Place.MEMBERS));
            Desktop.settle();
            var green = dotColour(console, "ok");
            var red = dotColour(console, "danger");

            console.show(SampleCluster.withStaleMembers());
            console.photograph("members-stale");
            assertThat(dotColour(console, "ok").getSaturation()).isLessThan(0.3);
            assertThat(dotColour(console, "danger")).isEqualTo(red);

            console.show(SampleCluster.image());
            assertThat(dotColour(console, "ok")).isEqualTo(green);
        }
    }

    private static Color dotColour(SampleConsole console, String tone) {
        var dot = console.find(".table-view .dot.tone-" + tone, Region.class);
        return FxThread.ask(() -> (Color) dot.getBackground().getFills().getFirst().getFill());
    }
}
