package dev.pileus.model.archives;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.client.Accepted;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.readback.Poller;
import dev.pileus.model.change.readback.ReadBack;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArchiveUploadTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());

    @TempDir private Path folder;

    @Test
    void cancelsAnUploadThatTheServerNeverAnswers() throws InterruptedException {
        var sent = new CountDownLatch(1);
        var interrupted = new CountDownLatch(1);
        Function<LongConsumer, Accepted> upload =
                progress -> {
                    progress.accept(10);
                    sent.countDown();
                    try {
                        new CountDownLatch(1).await();
                    } catch (InterruptedException expected) {
                        interrupted.countDown();
                    }
                    return new Accepted.Done();
                };

        assertThatThrownBy(() -> run(() -> sent.getCount() == 0, upload))
                .extracting(failure -> ENGLISH.text(ErrorTexts.of(failure)))
                .isEqualTo("You have stopped it.");
        assertThat(interrupted.await(1, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    void saysThatTheServerIsFull() {
        Function<LongConsumer, Accepted> full =
                _ -> {
                    throw new StepPlan.FailedException(
                            Phrase.verbatim("write /x: no space left on device"));
                };

        assertThatThrownBy(() -> run(() -> false, full))
                .extracting(failure -> ENGLISH.text(ErrorTexts.of(failure)))
                .isEqualTo("The server has run out of space: write /x: no space left on device");
    }

    private void run(BooleanSupplier stopped, Function<LongConsumer, Accepted> request)
            throws IOException {
        var file = new ArchiveSource.Local(Files.write(folder.resolve("archive"), new byte[10]));
        var readBack = new ReadBack(new Poller(null, Poller.Timer.SYSTEM, stopped));
        new ArchiveUpload(file, 1, Duration.ofMinutes(1))
                .run(new StepContext(null, stopped, _ -> {}, readBack), request);
    }
}
