package dev.pileus.model.change.readback;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.Failure;
import dev.pileus.client.Refusals;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnreadResultTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());
    private static final Messages JAPANESE = new Messages(Language.JAPANESE, Clock.systemUTC());

    @Test
    void quotesTheExpectationAsUnknown() {
        var text = finding(new Failure.NoAnswer()).text();

        assertThat(ENGLISH.text(text))
                .isEqualTo("It is not known whether this is true: “br1 has the planned values.”");
        assertThat(JAPANESE.text(text)).isEqualTo("次の内容が正しいかどうかは不明です：「br1 の値は計画どおりです。」");
    }

    @Test
    void givesThePlainCauseOfAnOutage() {
        var reason = finding(new Failure.NoAnswer()).detail();

        assertThat(ENGLISH.text(reason))
                .isEqualTo("The result could not be read: the server did not answer");
        assertThat(JAPANESE.text(reason)).doesNotContainPattern("[a-z]");
    }

    @Test
    void keepsAnUnknownMessageOfTheServer() {
        var reason = finding(new Failure.Refused(500, "disk I/O error")).detail();

        assertThat(JAPANESE.text(reason)).contains("disk I/O error");
    }

    private static ResultFinding finding(Failure failure) {
        var due = new Poller.Due(new Unreadable(failure), Duration.ZERO);
        return new Poller(null, new FakeTimer(), () -> false)
                .poll(List.of(due), _ -> {})
                .getFirst();
    }

    private record Unreadable(Failure failure) implements Postcondition {
        @Override
        public Phrase expected() {
            return Phrase.of("stored.has", "br1");
        }

        @Override
        public ResultFinding check(Reading now) {
            throw Refusals.of(failure);
        }
    }
}
