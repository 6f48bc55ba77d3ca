package dev.pileus.model.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OutcomeTest {
    @Test
    void theSummaryJoinsTheLinesOfALongError() {
        assertThat(summary("Run:\nincus list")).isEqualTo("Failed. Run:\nincus list");
        assertThat(summary("nft: Error\n\tct state\n\t^^^\nnft: Error\n\treject"))
                .isEqualTo("Failed. nft: Error ct state ^^^ nft: Error reject");
    }

    private static String summary(String detail) {
        var remark = new Remark(Tone.DANGER, Phrase.verbatim("Failed."), Phrase.verbatim(detail));
        return new Outcome(false, List.of(remark), Map.of(), Optional.empty())
                .summary()
                .in(new Messages(Language.ENGLISH, Clock.systemUTC()));
    }
}
