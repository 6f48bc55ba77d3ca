package dev.pileus.cloud.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.cloud.CloudException;
import java.security.SecureRandom;
import org.junit.jupiter.api.Test;

class PassphraseTest {
    @Test
    void drawsFourWordsOfTheListAndDoesNotPrintThem() {
        var passphrase = Passphrase.random(new SecureRandom());

        assertThat(passphrase.text().split(" ", -1)).hasSize(4).doesNotHaveDuplicates();
        assertThat(passphrase.typos()).isEmpty();
        assertThat(passphrase)
                .isEqualTo(Passphrase.parse(passphrase.text()))
                .hasToString("Passphrase[]");
    }

    @Test
    void ignoresCaseSpacingAndWidth() {
        assertThat(Passphrase.parse(" Acorn\tＺＥＢＲＡ　lemon   TULIP\n").text())
                .isEqualTo("acorn zebra lemon tulip");
    }

    @Test
    void acceptsOtherWordsAndNamesThem() {
        assertThat(Passphrase.parse("acorn zerba lemon tulip x9").typos())
                .containsExactly("zerba", "x9");
    }

    @Test
    void refusesFewerThanFourWordsWithoutQuotingThem() {
        assertThatThrownBy(() -> Passphrase.parse("acorn zebra lemon"))
                .isInstanceOf(CloudException.class)
                .hasMessage(
                        "A passphrase has at least 4 words; this one has 3. A preseed may instead have a secret of 16 characters or more.");
    }

    @Test
    void oneWrongOrMissingLetterNeverGivesAnotherWord() {
        var words = Passphrase.VOCABULARY;
        assertThat(words)
                .hasSizeGreaterThanOrEqualTo(512)
                .allMatch(word -> word.matches("[a-z]{3,8}"));
        for (var word : words) {
            for (int at = 0; at < word.length(); at++) {
                var start = word.substring(0, at);
                var end = word.substring(at + 1);
                assertThat(
                                words.stream()
                                        .filter(other ->
                                                other.startsWith(start)
                                                        && other.endsWith(end)
                                                        && other.length() <= word.length()))
                        .containsExactly(word);
            }
        }
    }

    @Test
    void acceptsOneLongWordButNoPartOfAGeneratedPassphrase() {
        var three =
                Passphrase.VOCABULARY.stream().filter(word -> word.length() >= 6).limit(3).toList();

        assertThat(Passphrase.parse("Example0Example1").text()).isEqualTo("example0example1");
        assertThatThrownBy(() -> Passphrase.parse("Example0Example"))
                .hasMessageContaining("16 characters");
        assertThatThrownBy(() -> Passphrase.parse(String.join(" ", three)))
                .hasMessageContaining("this one has 3");
    }
}
