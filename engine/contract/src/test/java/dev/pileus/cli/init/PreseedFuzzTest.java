package dev.pileus.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.pileus.cli.base.CommandException;
import java.io.ByteArrayInputStream;

class PreseedFuzzTest {
    @FuzzTest
    void areReadOrRefused(byte[] input) {
        try {
            var preseed = PreseedFormat.read(new ByteArrayInputStream(input));
            assertThat(PreseedFormat.read(PreseedFormat.write(preseed))).isEqualTo(preseed);
        } catch (CommandException refusal) {
            assertThat(refusal).hasMessageStartingWith("the preseed ");
        }
    }
}
