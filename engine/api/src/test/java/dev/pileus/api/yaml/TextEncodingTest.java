package dev.pileus.api.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextEncodingTest {
    @ParameterizedTest
    @CsvSource({"UTF-8, false", "UTF-8, true", "UTF-16LE, true", "UTF-16BE, true"})
    void readsTheFirstLineAsWindowsSavesIt(Charset charset, boolean marked, @TempDir Path folder)
            throws IOException {
        var file =
                Files.writeString(
                        folder.resolve("phrase"),
                        (marked ? "\ufeff" : "") + "合言葉 \r\nmore",
                        charset);
        assertThat(TextEncoding.firstLine(Files.newInputStream(file))).isEqualTo("合言葉 ");
        assertThat(TextEncoding.decode(Files.readAllBytes(file))).isEqualTo("合言葉 \r\nmore");
    }

    @Test
    void decodesAFileThatIsShorterThanAMarkOrMalformed() {
        assertThat(TextEncoding.decode(new byte[0])).isEmpty();
        assertThat(TextEncoding.decode(new byte[] {'a'})).isEqualTo("a");
        assertThat(TextEncoding.decode(new byte[] {(byte) 0xe9, '\n'})).isEqualTo("\ufffd\n");
    }

    @Test
    void refusesAFirstLineInAnotherEncoding() {
        var latin = new ByteArrayInputStream(new byte[] {'a', (byte) 0xe9, 'b'});

        assertThatIOException().isThrownBy(() -> TextEncoding.firstLine(latin));
    }
}
