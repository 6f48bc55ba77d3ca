package dev.pileus.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.util.Base64;

class TokenFuzzTest {
    /// The input is the token's JSON, since random text is hardly ever base64.
    @FuzzTest
    void areDecodedOrRefused(byte[] json) {
        var text = Base64.getEncoder().encodeToString(json);
        try {
            var trust = TrustToken.decode(text);
            assertThat(TrustToken.decode(trust.encode())).isEqualTo(trust);
            var join = JoinToken.decode(text);
            assertThat(JoinToken.decode(join.encode())).isEqualTo(join);
        } catch (InvalidTokenException refusal) {
            assertThat(refusal).hasMessageStartingWith("The token ");
        }
    }
}
