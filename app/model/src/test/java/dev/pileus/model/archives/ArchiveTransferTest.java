package dev.pileus.model.archives;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.client.Accepted;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.time.Clock;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;

class ArchiveTransferTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());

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

        assertThatThrownBy(
                        () -> ArchiveTransfer.send(() -> sent.getCount() == 0, 10, _ -> {}, upload))
                .extracting(failure -> ENGLISH.text(ErrorTexts.of(failure)))
                .isEqualTo("You have stopped it.");
        assertThat(interrupted.await(1, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    void saysThatTheServerIsFull() {
        Runnable full =
                () -> {
                    throw new StepPlan.FailedException(
                            Phrase.verbatim("write /x: no space left on device"));
                };

        assertThatThrownBy(() -> ArchiveTransfer.onServer(full))
                .extracting(failure -> ENGLISH.text(ErrorTexts.of(failure)))
                .isEqualTo("The server has run out of space: write /x: no space left on device");
    }
}
