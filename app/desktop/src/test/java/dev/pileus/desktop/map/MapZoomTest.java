package dev.pileus.desktop.map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import javafx.scene.input.ScrollEvent;
import javafx.scene.input.ZoomEvent;
import org.junit.jupiter.api.Test;

class MapZoomTest {
    @Test
    void manySmallEventsZoomAsFarAsOneNotch() {
        assertThat(MapZoom.factor(scroll(40, false, false))).isEqualTo(1.1);
        assertThat(Math.pow(MapZoom.factor(scroll(-2, false, false)), 20))
                .isCloseTo(1 / 1.1, within(1e-9));
    }

    @Test
    void limitsAnAcceleratedWheel() {
        assertThat(MapZoom.factor(scroll(4000, false, false))).isBetween(1.4, 1.5);
    }

    @Test
    void ignoresInertiaAndTouchScreenSwipes() {
        assertThat(MapZoom.factor(scroll(40, false, true))).isOne();
        assertThat(MapZoom.factor(scroll(40, true, false))).isOne();
    }

    @Test
    void ignoresAPinchWithoutAFactor() {
        assertThat(MapZoom.factor(pinch(Double.NaN))).isOne();
        assertThat(MapZoom.factor(pinch(0))).isOne();
    }

    static ZoomEvent pinch(double factor) {
        return new ZoomEvent(
                ZoomEvent.ZOOM,
                0,
                0,
                0,
                0,
                false,
                false,
                false,
                false,
                false,
                false,
                factor,
                factor,
                null);
    }

    static ScrollEvent scroll(double distance, boolean direct, boolean inertia) {
        return new ScrollEvent(
                ScrollEvent.SCROLL,
                0,
                0,
                0,
                0,
                false,
                false,
                false,
                false,
                direct,
                inertia,
                0,
                distance,
                0,
                distance,
                ScrollEvent.HorizontalTextScrollUnits.NONE,
                0,
                ScrollEvent.VerticalTextScrollUnits.NONE,
                0,
                0,
                null);
    }
}
