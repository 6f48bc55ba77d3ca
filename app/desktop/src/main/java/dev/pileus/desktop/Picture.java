package dev.pileus.desktop;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import javafx.scene.Scene;
import javafx.scene.image.PixelFormat;
import javax.imageio.ImageIO;

/// A picture of a window's content.
public final class Picture {
    /// The largest difference in a colour channel (0 to 255) that counts as a rounding error.
    private static final int INVISIBLE = 8;

    private final int width;
    private final int height;
    private final int[] pixels;

    /// @param pixels in ARGB, row by row
    Picture(int width, int[] pixels) {
        this.width = width;
        this.height = pixels.length / width;
        this.pixels = pixels;
    }

    /// Takes a screenshot of a scene; call on the FX thread.
    public static Picture of(Scene scene) {
        var image = scene.snapshot(null);
        int width = (int) image.getWidth();
        int height = (int) image.getHeight();
        var pixels = new int[width * height];
        image.getPixelReader()
                .getPixels(0, 0, width, height, PixelFormat.getIntArgbInstance(), pixels, 0, width);
        return new Picture(width, pixels);
    }

    /// Writes it as PNG, unless the file already holds a picture that looks the same.
    ///
    /// @return whether the file was written
    boolean writeIfDifferent(Path file) throws IOException {
        if (looksLike(file)) {
            return false;
        }
        write(file);
        return true;
    }

    private boolean looksLike(Path file) {
        try {
            var old = ImageIO.read(file.toFile());
            if (old == null || old.getWidth() != width || old.getHeight() != height) {
                return false;
            }
            var others = old.getRGB(0, 0, width, height, null, 0, width);
            return IntStream.range(0, pixels.length).allMatch(at -> isSame(pixels[at], others[at]));
        } catch (IOException missingOrDamaged) {
            return false;
        }
    }

    private static boolean isSame(int argb, int other) {
        for (int shift = 0; shift < Integer.SIZE; shift += Byte.SIZE) {
            if (Math.abs(((argb >> shift) & 0xff) - ((other >> shift) & 0xff)) > INVISIBLE) {
                return false;
            }
        }
        return true;
    }

    /// Writes the picture as PNG, creating missing directories; may be called on any thread.
    public void write(Path file) throws IOException {
        var image = new BufferedImage(width, height, BufferedImage.TYPE_INT_ARGB);
        image.setRGB(0, 0, width, height, pixels, 0, width);
        Files.createDirectories(file.toAbsolutePath().getParent());
        var png = new ByteArrayOutputStream();
        ImageIO.write(image, "png", png);
        // not through ImageIO, which prints file system errors and throws a vague exception instead
        Files.write(file, png.toByteArray());
    }
}
