package dev.pileus.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class TerminalTextTest {
    @Test
    void keepsTheLayoutButNothingThatMovesTheCursor() {
        var out = new StringWriter();

        TerminalText.escaping(out).print("名前😀\t\033[2J\2332J\rover\r\nnext\n");

        assertThat(out).hasToString("名前😀\t\\u001b[2J\\u009b2J\\u000dover\r\nnext\n");
    }
}
