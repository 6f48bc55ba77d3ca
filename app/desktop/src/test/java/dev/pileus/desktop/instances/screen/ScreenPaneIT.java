package dev.pileus.desktop.instances.screen;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SceneRobot;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Workstation;
import dev.pileus.desktop.preferences.Settings;
import dev.pileus.desktop.theme.Look;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.instances.spice.GuestLayout;
import dev.pileus.model.instances.spice.SpiceTransport;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.testkit.PlainQemu;
import dev.pileus.testkit.RealQemu;
import dev.pileus.testkit.Slow;
import dev.pileus.testkit.VirtioGuest;
import java.io.IOException;
import java.nio.IntBuffer;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javafx.geometry.VerticalDirection;
import javafx.scene.Cursor;
import javafx.scene.Scene;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Labeled;
import javafx.scene.image.ImageView;
import javafx.scene.image.PixelFormat;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.stage.Stage;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The graphical console against QEMU's SPICE server.
@RealQemu
@ExtendWith(Desktop.class)
@Slow
class ScreenPaneIT {
    private final SceneRobot robot = new SceneRobot();
    private final Lifetime lifetime = new Lifetime();
    private final AtomicInteger ends = new AtomicInteger();
    @TempDir private Path folder;
    private PlainQemu machine;
    private ScreenPane pane;
    private int inputSeen;

    @BeforeEach
    void start() throws IOException {
        machine = new PlainQemu(folder);
        show(Theme.LIGHT, Language.ENGLISH);
    }

    @AfterEach
    void stop() {
        machine.close();
        robot.release(new KeyCode[0]).release(new MouseButton[0]);
        Desktop.act(lifetime::close);
    }

    @Test
    void showsWhatQemuShowsUntilTheSessionEnds() throws IOException {
        robot.clickOn("#screen").type(KeyCode.ESCAPE);
        soon(() -> assertThat(machine.text()).contains("Select boot device"));
        assertEqualsScreendump(720);
        Desktop.photograph(pane.getScene(), "screen-light");

        try (var guest = new VirtioGuest(machine)) {
            guest.resize(1920, 1080);
            guest.drawNoise(1003, 901, 917, 179);
            assertEqualsScreendump(1920);
            guest.resize(332, 200);
            // More messages than the server sends without an acknowledgement.
            for (int step = 0; step < 10; step++) {
                guest.drawNoise(step, 19 * step, 320, 25);
                assertEqualsScreendump(332);
            }
        }

        var first = pane;
        show(Theme.DARK, Language.JAPANESE);
        assertEqualsScreendump(332);
        Desktop.photograph(pane.getScene(), "screen-dark-ja");
        soon(() -> assertThat(ends).hasValue(1));
        assertThat(FxThread.ask(() -> first.lookupAll("#screen-picture"))).isEmpty();

        machine.close();
        soon(() -> assertThat(ends).hasValue(2));
        assertThat(text("#screen-notice")).contains("コンソール");
        assertThat(FxThread.ask(() -> pane.lookup("#screen-paste").isDisabled())).isTrue();
    }

    @Test
    void forwardsKeysAndPastedTexts() {
        Desktop.act(pane::focus);
        robot.type(KeyCode.A, KeyCode.TAB, KeyCode.UP, KeyCode.F11);
        assertInput("+a -a +tab -tab +up -up +f11 -f11");
        robot.press(KeyCode.CONTROL).type(KeyCode.C);
        Desktop.act(pane::requestFocus);
        assertInput("+ctrl +c -c -ctrl");
        robot.release(KeyCode.CONTROL);

        paste("rm -r /tmp/é");
        robot.type(KeyCode.B);
        assertInput("+b -b");
        assertThat(text("#screen-status")).contains("Nothing was typed", "U+00E9");
        paste("@\r\n");
        assertInput("+shift +2 -2 -shift +ret -ret");
        Desktop.act(() ->
                robot.from(pane)
                        .lookup("#screen-layout")
                        .queryComboBox()
                        .setValue(GuestLayout.JAPANESE));
        paste("@\\|");
        assertInput("+bracket_left -bracket_left +ro -ro +shift +yen -yen -shift");

        Desktop.act(() -> {
            paste("z".repeat(81));
            assertThat(text("#screen-status")).contains("Nothing was typed yet", "81");
            fire("#screen-paste");
            fire("#screen-paste");
        });
        assertInput("+z -z");
        Desktop.act(() -> {
            paste("abc");
            fire("#screen-paste");
        });
        robot.press(KeyCode.CONTROL)
                .press(KeyCode.ALT)
                .release(KeyCode.ALT)
                .release(KeyCode.CONTROL)
                .type(KeyCode.X);
        assertInput("+a -a +ctrl +alt -alt -ctrl");
        fire("#screen-ctrl-alt-del");
        assertInput("+ctrl +alt +delete -delete -ctrl -alt");
    }

    @Test
    void forwardsTheMouseAndShowsTheCursorInBothModes() throws IOException {
        try (var guest = new VirtioGuest(machine)) {
            guest.resize(1600, 800);
            assertEqualsScreendump(1600);
            robot.clickOn("#screen").moveBy(30, -20).clickOn(MouseButton.SECONDARY);
            soon(() -> assertThat(machine.input()).containsSubsequence("+right", "-right"));
            assertThat(machine.input()).as("the click that captures").doesNotContain("+left");
            assertThat(values("x").stream().mapToInt(x -> x).sum()).isEqualTo(30);
            assertThat(values("y").stream().mapToInt(y -> y).sum()).isEqualTo(-20);

            guest.setCursor(0xffff8000, 4, 6);
            guest.moveCursor(796, 394);
            var cursor = view("#screen-cursor");
            var picture = view("#screen-picture");
            soon(() ->
                    assertThat(
                                    FxThread.ask(() ->
                                            cursor.getX()
                                                    + 4
                                                    - picture.getLayoutBounds().getCenterX()))
                            .isBetween(-0.5, 0.5));
            assertThat(pixels(cursor).pixels().get(0)).isEqualTo(0xffff8000);

            guest.enableTablet();
            soon(() -> assertThat(FxThread.ask(picture::getCursor)).isEqualTo(Cursor.NONE));
            var area = FxThread.ask(() -> picture.localToScreen(picture.getLayoutBounds()));
            assertThat(area.getWidth()).isLessThan(900);
            robot.clickOn(
                            area.getMinX() + area.getWidth() / 4,
                            area.getMinY() + area.getHeight() * 3 / 4)
                    .scroll(VerticalDirection.DOWN);
            soon(() ->
                    assertThat(machine.input())
                            .containsSubsequence("+left", "-left")
                            .anyMatch(event -> event.startsWith("+wheel")));
            assertThat(values("x").getLast()).isBetween(0x1f80, 0x2080);
            assertThat(values("y").getLast()).isBetween(0x5f80, 0x6080);
            assertThat(FxThread.ask(cursor::isVisible)).isTrue();
            assertThat(FxThread.ask(cursor::getX) + 4 - area.getWidth() / 4).isBetween(-1.5, 1.5);

            fire("#screen-actual-size");
            soon(() -> assertThat(FxThread.ask(picture::getFitWidth)).isEqualTo(1600));
        }
    }

    private void show(Theme theme, Language language) {
        var messages = new Messages(language, Desktop.CLOCK);
        pane = FxThread.ask(() -> new ScreenPane(messages, Workstation.LINUX, Settings.in(folder)));
        Desktop.act(() -> {
            var stage = new Stage();
            stage.setScene(new Scene(pane, 860, 560));
            new Look(theme, language).dress(stage.getScene(), lifetime);
            lifetime.atEnd(stage::close);
            lifetime.atEnd(pane::disconnect);
            pane.connect(this::open, ends::incrementAndGet);
            // The headless robot scrolls at screen coordinates within the window.
            stage.setX(0);
            stage.setY(0);
            stage.show();
        });
        soon(() ->
                assertThat(FxThread.ask(() -> pane.lookup("#screen-paste").isDisabled()))
                        .as(text("#screen-notice"))
                        .isFalse());
    }

    private SpiceTransport.Stream open() throws IOException {
        var socket = machine.spice();
        return new SpiceTransport.Stream(
                Channels.newInputStream(socket), Channels.newOutputStream(socket), socket);
    }

    private void assertEqualsScreendump(int width) {
        soon(() -> {
            var expected = machine.screendump();
            assertThat(expected.width()).isEqualTo(width);
            assertThat(text("#screen-notice")).isEmpty();
            assertThat(pixels(view("#screen-picture"))).isEqualTo(expected);
        });
    }

    private static PlainQemu.Screendump pixels(ImageView view) {
        return FxThread.ask(() -> {
            var image = view.getImage();
            if (image == null) {
                return new PlainQemu.Screendump(0, 0, IntBuffer.allocate(0));
            }
            int width = (int) image.getWidth();
            int height = (int) image.getHeight();
            var pixels = new int[width * height];
            image.getPixelReader()
                    .getPixels(
                            0,
                            0,
                            width,
                            height,
                            PixelFormat.getIntArgbInstance(),
                            pixels,
                            0,
                            width);
            return new PlainQemu.Screendump(width, height, IntBuffer.wrap(pixels));
        });
    }

    /// Asserts what has arrived since the last such assertion.
    private void assertInput(String events) {
        var expected = List.of(events.split(" "));
        soon(() ->
                assertThat(machine.input().stream().skip(inputSeen))
                        .containsExactlyElementsOf(expected));
        inputSeen += expected.size();
    }

    private List<Integer> values(String axis) throws IOException {
        return machine.input().stream()
                .filter(event -> event.startsWith(axis + "="))
                .map(event -> Integer.decode(event.substring(2)))
                .toList();
    }

    private void paste(String text) {
        Desktop.act(() -> Widgets.copyToClipboard(text));
        fire("#screen-paste");
    }

    private void fire(String id) {
        Desktop.act(() -> ((ButtonBase) pane.lookup(id)).fire());
    }

    private ImageView view(String id) {
        return FxThread.ask(() -> (ImageView) pane.lookup(id));
    }

    private String text(String id) {
        return FxThread.ask(() -> ((Labeled) pane.lookup(id)).getText());
    }

    private static void soon(ThrowingRunnable assertion) {
        await().atMost(Duration.ofSeconds(20)).untilAsserted(assertion);
    }
}
