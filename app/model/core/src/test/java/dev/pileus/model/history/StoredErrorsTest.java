package dev.pileus.model.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.Failure;
import dev.pileus.client.Refusals;
import dev.pileus.client.login.LoginProblem;
import dev.pileus.client.route.SshHost;
import dev.pileus.client.route.SshProblem;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.live.LinkTexts;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.LoginTexts;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.SecretFilter;
import java.time.Clock;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class StoredErrorsTest {
    static Stream<Failure> failures() {
        return Stream.concat(
                Stream.of(Failure.Unreachable.Reason.values())
                        .map(reason -> new Failure.Unreachable(reason, "detail")),
                Stream.of(
                        new Failure.SshFailed(
                                new SshProblem(
                                        SshProblem.Kind.TUNNEL_BROKEN,
                                        SshHost.parse("gate"),
                                        "reset")),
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

        var stored = StoredErrors.cause(SecretFilter.text(trouble.words()));

        assertThat(stored).isEqualTo(LinkTexts.cause(trouble));
        assertThat(new Messages(Language.JAPANESE, Clock.systemUTC()).text(stored))
                .doesNotContainPattern("[a-z]");
    }

    @Test
    void namesTheLimitOfAnAnswerThatIsTooLarge() {
        var trouble =
                Trouble.of(Refusals.of(new Failure.TooLarge(64, Failure.TooLarge.Unit.MEBIBYTES)));

        assertThat(LinkTexts.cause(trouble))
                .isEqualTo(StoredErrors.cause(trouble.words()))
                .isEqualTo(Phrase.of("status.oversize.bytes", 64));
    }

    @ParameterizedTest
    @EnumSource(LoginProblem.class)
    void readsAStoredProblemWithTheLogin(LoginProblem problem) {
        var error = Refusals.of(new Failure.LoginFailed(problem, "expired")).reason();

        assertThat(StoredErrors.cause(error)).isEqualTo(LoginTexts.of(problem, "expired"));
        assertThat(StoredErrors.isToldInFull(error)).isTrue();
    }

    @Test
    void keepsAnUnknownMessageOfTheServer() {
        assertThat(StoredErrors.cause("disk I/O error"))
                .isEqualTo(Phrase.verbatim("disk I/O error"));
    }
}
