package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.desktop.ConsoleMain.UncaughtExceptions;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.testkit.Slow;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(Desktop.class)
@Slow
class UncaughtExceptionsIT {
    @TempDir private Path settings;

    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void anErrorOnTheFxThreadReachesTheWaitingThread() {
        var error = new AssertionError("no legs");
        Supplier<String> question =
                () -> {
                    throw error;
                };

        assertThatThrownBy(() -> FxThread.ask(question)).hasCause(error);
    }

    @Test
    void tellsOnceAndWithoutATrace() {
        try (var console = SampleConsole.open(settings, "--theme", "light", "--lang", "en")) {
            var mishaps = new UncaughtExceptions(console.shell());
            var failure = new IllegalStateException("a table without legs");

            mishaps.uncaughtException(Thread.currentThread(), failure);
            mishaps.uncaughtException(Thread.currentThread(), failure);

            assertThat(console.says("An error occurred inside Pileus")).isTrue();
            assertThat(console.says("a table without legs")).isFalse();
            assertThat(FxThread.ask(() -> console.shell().notices().size())).isEqualTo(1);
        }
    }
}
