package dev.pileus.model.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.pileus.client.ClientException;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.cluster.Script;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.status.DoubtTexts;
import java.time.Clock;
import org.junit.jupiter.api.Test;

class OversizeTextsTest {
    @Test
    void namesTheSizeAsTheReasonWhyInstancesAreUnread() throws Exception {
        var english = new Messages(Language.ENGLISH, Clock.systemUTC());
        try (var script = Script.start();
                var client = script.client()) {
            script.answers("/1.0/instances", "[" + "{},".repeat(500_000) + "{}]");

            var failure =
                    catchThrowableOfType(ClientException.class, () -> client.instances().list());

            var part = new UnreadPart(UnreadPart.Part.INSTANCES, Trouble.of(failure));
            assertThat(english.text(DoubtTexts.of(new Doubt.Unread(part))))
                    .contains("instances could not be read", "more than 500,000 elements");
            assertThat(english.text(ErrorTexts.of(failure))).contains("answer is too large");
        }
    }
}
