package dev.pileus.desktop.views;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleCluster;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import java.nio.file.Path;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.paint.Color;
import javafx.scene.text.Text;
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

    @Test
    void theWarningNamesTheFirstSilentMembersInFull(@TempDir Path settings) {
        try (var console = SampleConsole.usual(settings)) {
            Desktop.act(() -> console.shell().views().show(View.Place.MEMBERS));
            console.show(
                    Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3", "m4", "m5", "m6")
                            .silent("m2", "m3", "m4", "m5", "m6")
                            .unread(UnreadPart.Part.MEMBERS, "timeout")
                            .image());
            console.photograph("members-silent");

            var warning = console.find(".table-caution", Label.class);
            assertThat(FxThread.ask(() -> ((Text) warning.lookup(".text")).getText()))
                    .contains("m2", "m3", "m4")
                    .endsWith("2 more");
        }
    }

    private static Color dotColour(SampleConsole console, String tone) {
        var dot = console.find(".table-view .dot.tone-" + tone, Region.class);
        return FxThread.ask(() -> (Color) dot.getBackground().getFills().getFirst().getFill());
    }
}
