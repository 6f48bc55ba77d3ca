package dev.pileus.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;

@PropertyDefaults(tries = 300)
class TokenPropertiesTest {
    private static final String SEED = "1";

    @Property(seed = SEED)
    void joinTokensSurviveEncoding(@ForAll("joinTokens") JoinToken token) throws Exception {
        assertThat(JoinToken.decode(token.encode())).isEqualTo(token);
    }

    @Property(seed = SEED)
    void trustTokensSurviveEncoding(@ForAll("trustTokens") TrustToken token) throws Exception {
        assertThat(TrustToken.decode(token.encode())).isEqualTo(token);
    }

    @Property(seed = SEED)
    void lineBreaksAtAnyWidthAreIgnored(
            @ForAll("joinTokens") JoinToken token, @ForAll @IntRange(min = 1, max = 120) int width)
            throws Exception {
        var wrapped = token.encode().replaceAll(".{" + width + "}", "$0\r\n  ");

        assertThat(JoinToken.decode(wrapped)).isEqualTo(token);
    }

    @Property(seed = SEED)
    void aTruncatedTokenIsRefused(
            @ForAll("joinTokens") JoinToken token, @ForAll @IntRange(max = 10_000) int position) {
        var text = token.encode().replace("=", "");
        var truncated = text.substring(0, position % text.length());

        assertThatThrownBy(() -> JoinToken.decode(truncated))
                .isInstanceOf(InvalidTokenException.class);
    }

    @Property(seed = SEED)
    void aTrustTokenIsNeverTakenForAJoinToken(@ForAll("trustTokens") TrustToken token) {
        assertThatThrownBy(() -> JoinToken.decode(token.encode()))
                .isInstanceOf(InvalidTokenException.class)
                .hasMessage("The token has no server name");
    }

    @Provide
    Arbitrary<JoinToken> joinTokens() {
        return Combinators.combine(text(), text(), addresses(), text(), instants())
                .as(JoinToken::new);
    }

    @Provide
    Arbitrary<TrustToken> trustTokens() {
        return Combinators.combine(text(), text(), addresses(), text(), instants())
                .as(TrustToken::new);
    }

    private static Arbitrary<String> text() {
        return Arbitraries.oneOf(Arbitraries.strings().ascii(), Arbitraries.strings())
                .filter(text -> !text.isEmpty());
    }

    private static Arbitrary<List<String>> addresses() {
        return text().list().ofMinSize(1).ofMaxSize(5);
    }

    /// The years 1 to 9999, which RFC 3339 can express.
    private static Arbitrary<Instant> instants() {
        var last = Instant.parse("9999-12-31T23:59:59Z");
        return Combinators.combine(
                        Arbitraries.longs()
                                .between(TrustToken.NEVER.getEpochSecond(), last.getEpochSecond()),
                        Arbitraries.longs().between(0, 999_999_999))
                .as(Instant::ofEpochSecond);
    }
}
