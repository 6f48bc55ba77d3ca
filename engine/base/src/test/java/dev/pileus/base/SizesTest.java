package dev.pileus.base;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SizesTest {
    @ParameterizedTest
    @CsvSource({
        "512, 512, 512",
        "5GB, 5000000000, 5000000000",
        "2KiB, 2048, 2048",
        "1 MiB, 1048576, 1048576",
        "2kbit, 2000, -1",
        "2Kibit, 2048, -1",
        "7EiB, 8070450532247928832, -1",
        "9EiB, -1, -1",
        "9000PiB, -1, -1",
        "1.5k, -1, 1536",
        "2KB, -1, 2000",
        "-1, -1, -1",
        "x, -1, -1"
    })
    void parsesBothNotations(String text, long inApi, long inPreseed) {
        assertThat(Sizes.parse(text).orElse(-1)).isEqualTo(inApi);
        assertThat(Sizes.parsePreseed(text).orElse(-1)).isEqualTo(inPreseed);
    }

    @ParameterizedTest
    @CsvSource({"1023, 1023B, 1023B", "1536, 1.5KiB, 1536B", "1152921504606846976, 1.0EiB, 1024P"})
    void formatsBothNotations(long bytes, String inApi, String inPreseed) {
        assertThat(Sizes.words(bytes)).isEqualTo(inApi);
        assertThat(Sizes.formatPreseed(bytes)).isEqualTo(inPreseed);
    }
}
