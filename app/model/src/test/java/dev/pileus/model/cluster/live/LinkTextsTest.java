package dev.pileus.model.cluster.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.Failure;
import dev.pileus.client.Refusals;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.SecretFilter;
import java.time.Clock;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class LinkTextsTest {
    static Stream<Failure> failures() {
        return Stream.concat(
                Stream.of(Failure.Unreachable.Reason.values())
                        .map(reason -> new Failure.Unreachable(reason, "detail")),
                Stream.of(
                        new Failure.NoAnswer(),
                        new Failure.ConnectionLost("Connection reset"),
                        new Failure.Interrupted(),
                        new Failure.NotAServer("text/html"),
                        new Failure.Unreadable("no JSON"),
                        new Failure.Refused(
                                500, "Failed to get leader address: failed to send Leader request"),
                        new Failure.Refused(500, "context deadline exceeded")));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void givesAStoredMessageThePlainCauseOfItsFailure(Failure failure) {
        var trouble = Trouble.of(Refusals.of(failure));

        var stored = LinkTexts.cause(SecretFilter.text(trouble.words()));

        assertThat(stored).isEqualTo(LinkTexts.cause(trouble));
        assertThat(new Messages(Language.JAPANESE, Clock.systemUTC()).text(stored))
                .doesNotContainPattern("[a-z]");
    }

    @Test
    void namesTheLimitOfAnAnswerThatIsTooLarge() {
        var trouble = Trouble.of(Refusals.of(new Failure.Unreadable("larger than 64 MiB")));

        assertThat(LinkTexts.cause(trouble))
                .isEqualTo(LinkTexts.cause(trouble.words()))
                .isEqualTo(Phrase.of("status.oversize.bytes", 64));
    }

    @Test
    void infersNoLostLeaderFromOneTimeout() {
        assertThat(LinkTexts.ofRequest("Get \"https://m2:8443/leader\": context deadline exceeded"))
                .isEqualTo(Phrase.of("activity.lost.timeout"));
        assertThat(LinkTexts.ofRequest("Failed to begin transaction: database is locked"))
                .isEqualTo(Phrase.verbatim("Failed to begin transaction: database is locked"));
        assertThat(LinkTexts.ofRequest("Failed to get leader address: context deadline exceeded"))
                .isEqualTo(Phrase.of("activity.lost.noLeader"));
    }

    @Test
    void keepsAnUnknownMessageOfTheServer() {
        assertThat(LinkTexts.cause("disk I/O error")).isEqualTo(Phrase.verbatim("disk I/O error"));
    }
}
