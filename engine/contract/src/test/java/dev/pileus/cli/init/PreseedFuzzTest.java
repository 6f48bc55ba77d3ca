package dev.pileus.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.pileus.cli.CommandException;
import java.nio.charset.StandardCharsets;

class PreseedFuzzTest {
    @FuzzTest
    void areReadOrRefused(byte[] input) {
        try {
            var preseed = PreseedFormat.read(new String(input, StandardCharsets.UTF_8));
            assertThat(PreseedFormat.read(PreseedFormat.write(preseed))).isEqualTo(preseed);
        } catch (CommandException refusal) {
            assertThat(refusal).hasMessageStartingWith("the preseed ");
        }
    }
}
