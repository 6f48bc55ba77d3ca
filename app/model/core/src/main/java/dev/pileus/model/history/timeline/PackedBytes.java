package dev.pileus.model.history.timeline;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/// Packs numbers and strings into few bytes. The first byte names the format. Numbers take seven
/// bits to a byte; a word is a string that is written once and then referred to by its number.
final class PackedBytes {
    private static final int PLAIN = 1;
    private static final int DEFLATED = 2;

    /// The size in bytes from which compression pays.
    private static final int DEFLATE_FROM = 200;

    private PackedBytes() {}

    static final class Writer {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private final Map<String, Integer> known = new HashMap<>();

        void number(int number) {
            int rest = number;
            while ((rest & ~0x7f) != 0) {
                bytes.write((rest & 0x7f) | 0x80);
                rest >>>= 7;
            }
            bytes.write(rest);
        }

        void text(String text) {
            var encoded = text.getBytes(UTF_8);
            number(encoded.length);
            bytes.writeBytes(encoded);
        }

        void word(String word) {
            var index = known.putIfAbsent(word, known.size() + 1);
            number(index == null ? 0 : index);
            if (index == null) {
                text(word);
            }
        }

        void words(List<String> words) {
            number(words.size());
            words.forEach(this::word);
        }

        byte[] finish() {
            var packed = new ByteArrayOutputStream();
            boolean deflate = bytes.size() >= DEFLATE_FROM;
            packed.write(deflate ? DEFLATED : PLAIN);
            try (var body = deflate ? new DeflaterOutputStream(packed) : packed) {
                bytes.writeTo(body);
            } catch (IOException impossible) {
                throw new UncheckedIOException(impossible);
            }
            return packed.toByteArray();
        }
    }

    /// Reads what a [Writer] wrote. Its methods throw a [RuntimeException] on malformed input.
    static final class Reader {
        private final ByteBuffer bytes;
        private final List<String> known = new ArrayList<>();

        Reader(byte[] packed) throws IOException {
            bytes =
                    switch (packed[0]) {
                        case PLAIN -> ByteBuffer.wrap(packed, 1, packed.length - 1);
                        case DEFLATED -> ByteBuffer.wrap(inflate(packed));
                        default -> throw new IOException("Unknown format " + packed[0]);
                    };
        }

        private static byte[] inflate(byte[] packed) throws IOException {
            try (var in =
                    new InflaterInputStream(
                            new ByteArrayInputStream(packed, 1, packed.length - 1))) {
                return in.readAllBytes();
            }
        }

        int number() {
            int number = 0;
            for (int shift = 0; ; shift += 7) {
                int part = bytes.get();
                number |= (part & 0x7f) << shift;
                if (part >= 0) {
                    return number;
                }
            }
        }

        @SuppressWarnings("ByteBufferBackingArray") // the buffer wraps a whole array
        String text() {
            int length = number();
            var text = new String(bytes.array(), bytes.position(), length, UTF_8);
            bytes.position(bytes.position() + length);
            return text;
        }

        String word() {
            int index = number();
            if (index == 0) {
                known.add(text());
                return known.getLast();
            }
            return known.get(index - 1);
        }

        List<String> words() {
            var words = new ArrayList<String>();
            for (int left = number(); left > 0; left--) {
                words.add(word());
            }
            return words;
        }

        void finish() throws IOException {
            if (bytes.hasRemaining()) {
                throw new IOException("Bytes after the end of a recorded moment");
            }
        }
    }
}
