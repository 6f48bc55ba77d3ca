package dev.pileus.desktop.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated
class StandardErrorTest {
    @Test
    void substitutesWhatTheCodePageLacks() {
        var page = Charset.forName("IBM437");
        var printed = new ByteArrayOutputStream();
        var original = System.err;
        System.setErr(new PrintStream(printed, true, page));
        try {
            StandardError.print("Run “ssh gate”");
        } finally {
            System.setErr(original);
        }
        assertThat(printed.toString(page)).contains("pileus: Run \"ssh gate\"");
    }
}
