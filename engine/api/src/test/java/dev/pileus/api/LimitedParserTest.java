package dev.pileus.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class LimitedParserTest {
    @Test
    void refusesTooManyValuesInAllListsTogether() {
        var list = "[" + "0,".repeat(400_000) + "0],";
        var json = ("[" + list.repeat(25) + "0]").getBytes(UTF_8);

        assertThatThrownBy(() -> LimitedParser.tree(json))
                .hasMessageStartingWith("larger than 10000000 elements");
    }
}
