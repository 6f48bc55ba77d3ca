package dev.pileus.desktop.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.pileus.desktop.alerts.DesktopNotifier.Notification;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProgramNotifierTest {
    @Test
    void quotesForGdbusAndEscapesTheMarkupOfTheBody() {
        var command = ProgramNotifier.gdbus(new Notification("-東 it's \\", "<b>a</b> &\nb"));

        assertThat(command)
                .containsSequence(
                        "'-\\U00006771 it\\U00000027s \\U0000005c'",
                        "'&lt;b&gt;a&lt;/b&gt; &amp;\\U0000000ab'");
    }

    @Test
    void keepsTheTextsOutOfAppleScript() {
        var command = ProgramNotifier.osascript(new Notification("-e", "\" & quit"));

        assertThat(command).endsWith("end run", "Pileus", "-e", "\" & quit");
        assertThat(command.subList(0, command.size() - 1)).noneMatch(word -> word.contains("quit"));
    }

    @Test
    void shortensLongTextsAndShowsControlCharacters() {
        var notification = new Notification("a\0b\nc", "😀".repeat(100_000));

        assertThat(notification.title()).isEqualTo("a\\u0000b\\u000ac");
        assertThat(notification.body()).isEqualTo("😀".repeat(399) + "…");
    }

    @Test
    void reportsAMissingProgramAndAFailingOne() {
        for (var program : List.of("pileus-has-no-such-program", "false")) {
            var notifier = new ProgramNotifier(_ -> List.of(program));

            assertThatIOException().isThrownBy(() -> notifier.show(new Notification("a", "b")));
        }
    }
}
