package dev.pileus.model.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.Failure;
import dev.pileus.client.Refusals;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.nio.channels.ClosedChannelException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.time.Clock;
import org.junit.jupiter.api.Test;

class ErrorTextsTest {
    @Test
    void explainsTheBareErrorsOfGoAndKeepsTheServersOwnWords() {
        assertThat(text(Refusals.of(new Failure.OperationFailed("context canceled"))))
                .isEqualTo("The server broke off the request (context canceled).");
        assertThat(text(Refusals.of(new Failure.Refused(500, "Failed to mount: EOF"))))
                .isEqualTo("Failed to mount: EOF");
    }

    @Test
    void explainsExceptionsThatGiveOnlyAPathOrAClass() {
        assertThat(text(new NoSuchFileException("/a")))
                .isEqualTo("There is no such file or folder: /a");
        assertThat(text(new AccessDeniedException("/a")))
                .isEqualTo("You do not have permission for /a");
        assertThat(text(new ClosedChannelException()))
                .isEqualTo("An unexpected error occurred (ClosedChannelException).");
    }

    private static String text(Throwable failure) {
        return new Messages(Language.ENGLISH, Clock.systemUTC())
                .text(ErrorTexts.reason(ErrorTexts.of(failure)));
    }
}
