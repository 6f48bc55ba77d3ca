package dev.pileus.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import javafx.geometry.Rectangle2D;
import org.junit.jupiter.api.Test;

class WindowPlaceTest {
    /// 1920 by 1080 pixels at 150 %, less the taskbar.
    private static final Rectangle2D LAPTOP = new Rectangle2D(0, 0, 1280, 672);

    private static final Rectangle2D LEFT = new Rectangle2D(-2560, 25, 2560, 1400);

    @Test
    void shrinksTheFirstWindowToTheScreen() {
        assertThat(fit(WindowPlace.USUAL)).isEqualTo(at(0, 0, 1280, 672));
    }

    @Test
    void centresTheFirstWindowOnALargeScreen() {
        assertThat(WindowPlace.USUAL.within(LEFT)).isEqualTo(at(-2000, 275, 1440, 900));
    }

    @Test
    void keepsAPlaceThatFits() {
        assertThat(fit(at(-2000, 100, 1440, 900))).isEqualTo(at(-2000, 100, 1440, 900));
    }

    @Test
    void bringsTheTitleBarBack() {
        assertThat(fit(at(40, -23, 900, 600))).isEqualTo(at(40, 0, 900, 600));
    }

    @Test
    void choosesTheScreenThatShowsMost() {
        assertThat(fit(at(-800, 0, 900, 600))).isEqualTo(at(-900, 25, 900, 600));
    }

    @Test
    void centresAWindowWhoseScreenIsGone() {
        assertThat(fit(at(3000, 2000, 900, 600))).isEqualTo(at(190, 36, 900, 600));
    }

    @Test
    void replacesADamagedSize() {
        assertThat(at(0, 0, Double.NaN, -1).atLeast(800, 560)).isEqualTo(at(0, 0, 800, 560));
    }

    private static WindowPlace fit(WindowPlace place) {
        return place.within(place.screen(LAPTOP, List.of(LAPTOP, LEFT)));
    }

    private static WindowPlace at(double x, double y, double width, double height) {
        return new WindowPlace(x, y, width, height, false);
    }
}
