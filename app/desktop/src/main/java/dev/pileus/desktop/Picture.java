package dev.pileus.desktop;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javafx.scene.Scene;
import javafx.scene.image.PixelFormat;
import javax.imageio.ImageIO;

/// A picture of a window's content.
public final class Picture {
    private final int width;
    private final int height;
    private final int[] pixels;

    /// Creates a picture from its pixels.
    ///
    /// @param pixels in ARGB, row by row
    private Picture(int width, int[] pixels) {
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

    /// Returns a copy of the pixels as an image.
    public BufferedImage image() {
        var image = new BufferedImage(width, height, BufferedImage.TYPE_INT_ARGB);
        image.setRGB(0, 0, width, height, pixels, 0, width);
        return image;
    }

    /// Writes the picture as PNG, creating missing directories; may be called on any thread.
    public void write(Path file) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        var png = new ByteArrayOutputStream();
        ImageIO.write(image(), "png", png);
        // Writes the file directly: ImageIO would print file system errors and throw a vague
        // exception.
        Files.write(file, png.toByteArray());
    }
}
