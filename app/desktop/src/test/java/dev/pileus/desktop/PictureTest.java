package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PictureTest {
    private static final int GREY = 0xff808080;

    @TempDir private Path folder;
    private Path file;

    @BeforeEach
    void writeAGreyPicture() throws IOException {
        file = folder.resolve("en/map.png");
        assertThat(picture(10, GREY).writeIfDifferent(file)).isTrue();
    }

    @Test
    void keepsTheFileWhenOnlyRoundingDiffers() throws IOException {
        var before = Files.readAllBytes(file);

        assertThat(picture(10, 0xff78_8880).writeIfDifferent(file)).isFalse();
        assertThat(file).hasBinaryContent(before);
    }

    @Test
    void replacesTheFileForOneVisiblePixel() throws IOException {
        assertThat(picture(10, 0xff80_80c0).writeIfDifferent(file)).isTrue();
        assertThat(picture(10, 0xff80_80c0).writeIfDifferent(file)).isFalse();
    }

    @Test
    void replacesAFileOfAnotherSizeOrADamagedOne() throws IOException {
        assertThat(picture(20, GREY).writeIfDifferent(file)).isTrue();

        Files.writeString(file, "no picture");
        assertThat(picture(20, GREY).writeIfDifferent(file)).isTrue();
    }

    private static Picture picture(int width, int lastPixel) {
        var pixels = new int[200];
        Arrays.fill(pixels, GREY);
        pixels[199] = lastPixel;
        return new Picture(width, pixels);
    }
}
