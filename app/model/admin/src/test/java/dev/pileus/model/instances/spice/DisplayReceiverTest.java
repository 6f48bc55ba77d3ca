package dev.pileus.model.instances.spice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DisplayReceiverTest {
    /// The start of the recording's last message, which copies 4 by 2 pixels to (2, 3).
    private static final int COPY = 1175;

    private static final int BODY = COPY + 6;
    private static final int BLACK = 0xff000000;

    @Test
    void reportsEveryCutWithinAMessage() throws IOException {
        var recorded = RecordedSpice.messages("display");
        var boundaries = Set.of(0, 14, 20, 46, 1169, COPY, recorded.length);
        for (int length = 0; length <= recorded.length; length++) {
            draw(
                    Arrays.copyOf(recorded, length),
                    boundaries.contains(length) ? "closed" : "truncated");
        }
    }

    /// Changes one byte; the offset counts from the body of the last message.
    @ParameterizedTest
    @CsvSource({
        "-6, 0x2e, unsupported: display message 302",
        "-1, 0xff, oversized",
        "-2, 0x11, oversized",
        "-4, 0x7c, truncated",
        "0, 1, unsupported: surface 1",
        "12, 17, malformed: target area",
        "7, 0x80, malformed: target area",
        "20, 2, unsupported: clip type 2",
        "24, 0xff, truncated",
        "33, 3, malformed: source area",
        "33, 1, unsupported: scaled copy",
        "41, 0x40, unsupported: raster operation 64",
        "53, 57, unsupported: mask",
        "65, 101, unsupported: image type 101",
        "75, 6, unsupported: bitmap format 6",
        "85, 4, malformed: bitmap size",
        "84, 0x7f, truncated"
    })
    void endsInsteadOfDrawingWrongly(int offset, int value, String reason) throws IOException {
        var changed = RecordedSpice.messages("display");
        changed[BODY + offset] = (byte) value;

        assertThat(draw(changed, reason)).containsOnly(BLACK);
    }

    @Test
    void refusesAHugeSurface() {
        var surface = SpiceBody.allocate(20).putInt(0).putInt(65_536).putInt(65_536).putInt(32);

        assertThat(draw(SpiceChannel.frame(314, surface), "oversized")).isEmpty();
    }

    @Test
    void turnsABottomUpBitmapOver() throws IOException {
        var recorded = RecordedSpice.messages("display");
        int topLeft = draw(recorded, "closed")[3 * 16 + 2];
        recorded[BODY + 76] = 0;

        assertThat(draw(recorded, "closed")[4 * 16 + 2]).isEqualTo(topLeft).isNotEqualTo(BLACK);
    }

    @Test
    void drawsOnlyWithinTheClip() throws IOException {
        var recorded = RecordedSpice.messages("display");
        var body = SpiceBody.allocate(145).put(recorded, BODY, 20);
        body.put((byte) 1).putInt(1).putInt(4).putInt(5).putInt(16).putInt(16);
        body.putInt(77).put(recorded, BODY + 25, 100); // the image has moved by the clip's size
        var stream = new ByteArrayOutputStream();
        stream.write(recorded, 0, COPY);
        stream.writeBytes(SpiceChannel.frame(304, body));
        var expected = new int[16 * 16];
        Arrays.fill(expected, BLACK);
        expected[4 * 16 + 5] = draw(recorded, "closed")[4 * 16 + 5];

        assertThat(draw(stream.toByteArray(), "closed")).isEqualTo(expected);
    }

    /// Asserts why a stream ends, and returns the picture at that point.
    private static int[] draw(byte[] stream, String reason) {
        var picture = new Framebuffer();
        var receiver = new DisplayReceiver(picture, () -> {});
        assertThatThrownBy(() -> RecordedSpice.channel(stream).receiveAll(receiver))
                .hasMessageStartingWith("screen.end." + reason);
        var copies = new ArrayList<int[]>();
        picture.paint((_, pixels, _) -> copies.add(pixels.clone()));
        return copies.getFirst();
    }
}
