package dev.pileus.desktop.map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.base.FxThread;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Desktop.class)
class MapZoomIT {
    @Test
    void followsPinchAndWheel() {
        try (var window = new MapWindow()) {
            var stage = FxThread.ask(() -> (MapStage) window.scene().lookup(".map-stage"));

            double ratio =
                    FxThread.ask(() -> {
                        double before = stage.camera().zoom();
                        stage.fireEvent(MapZoomTest.pinch(0.5));
                        stage.fireEvent(MapZoomTest.scroll(40, false, false));
                        return stage.camera().zoom() / before;
                    });

            assertThat(ratio).isCloseTo(0.55, within(1e-9));
        }
    }
}
