package dev.pileus.runtime.storage.lvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.MemberState.Usage;
import org.junit.jupiter.api.Test;

class ThinMetadataTest {
    @Test
    void countsBlocksOfFourKibibytes() {
        assertThat(new ThinMetadata("vg/thin", 8 << 20, 25).blocks())
                .isEqualTo(new Usage(512, 2048));
    }

    @Test
    void keepsTheLastTenthForWrites() {
        assertThatCode(new ThinMetadata("vg/thin", 1 << 30, 89.99)::requireRoom)
                .doesNotThrowAnyException();
        assertThatThrownBy(new ThinMetadata("vg/thin", 1 << 30, 90)::requireRoom)
                .hasMessageContaining("\"vg/thin\" is 90% full");
    }
}
