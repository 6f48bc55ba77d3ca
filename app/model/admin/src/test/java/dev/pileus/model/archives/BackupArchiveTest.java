package dev.pileus.model.archives;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.change.StepPlan;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupArchiveTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());
    private static final byte[] INDEX =
            entry("backup/index.yaml", '0', "name: web\ntype: container\n");
    private static final byte[] ZEROS =
            entry("backup/container/rootfs/zeros", '0', "\0".repeat(4096));
    private static final byte[] END = new byte[1024];

    @TempDir Path folder;

    @Test
    void readsPlainAndCompressedArchives() throws IOException {
        var tar = join(INDEX, ZEROS, END);

        assertThat(verify(tar)).isEqualTo(new BackupArchive("web", "container"));
        assertThat(verify(gzip(tar))).isEqualTo(new BackupArchive("web", "container"));
    }

    @Test
    void findsALateIndexOnlyWhenItReadsAll() throws IOException {
        var tar = join(ZEROS, ZEROS, ZEROS, ZEROS, INDEX, END);

        assertThat(BackupArchive.peek(write(tar), false).name()).isEmpty();
        assertThat(verify(tar).name()).isEqualTo("web");
    }

    @Test
    void takesALargeSizeFromTheExtendedHeader() throws IOException {
        var large =
                join(
                        entry("pax", 'x', "12 size=600\n"),
                        entry("backup/disk", '0', ""),
                        "x".repeat(1024).getBytes(UTF_8));

        assertThat(verify(join(large, INDEX, END)).name()).isEqualTo("web");
    }

    @Test
    void refusesAnArchiveThatIsCutOffAnywhere() throws IOException {
        var tar = join(INDEX, ZEROS);
        for (int length = 300; length <= tar.length; length += length % 512 == 0 ? 300 : 212) {
            assertThat(refusal(Arrays.copyOf(tar, length)))
                    .as("%d bytes", length)
                    .contains("is cut off");
        }
        var packed = gzip(join(tar, END));
        for (int length = 2; length < packed.length; length++) {
            assertThat(refusal(Arrays.copyOf(packed, length)))
                    .as("%d bytes", length)
                    .contains("is cut off");
        }
    }

    @Test
    void refusesADamagedArchive() throws IOException {
        var packed = gzip(join(INDEX, ZEROS, END));
        packed[packed.length - 6] ^= 1;

        assertThat(refusal(packed)).contains("is damaged");
        assertThat(refusal(join(INDEX, "x".repeat(512).getBytes(UTF_8), END)))
                .contains("is damaged");
    }

    @Test
    void acceptsALargeSparseFile() throws IOException {
        var header =
                entry(
                        "pax",
                        'x',
                        "22 GNU.sparse.major=1\n22 GNU.sparse.minor=0\n36 GNU.sparse.realsize=966367641600\n");
        var holes = entry("backup/disk", '0', "1\n966367641600\n0\n" + "\0".repeat(495));

        assertThat(verify(join(header, holes, INDEX, END)).name()).isEqualTo("web");
    }

    @Test
    void leavesAnUnusualEntryToTheServer() throws IOException {
        assertThat(verify(join(INDEX, entry("label", 'V', ""), END)).name()).isEqualTo("web");
    }

    @Test
    void refusesOtherFiles() throws IOException {
        var text = "name: web\n".repeat(100).getBytes(UTF_8);
        var image = join(entry("metadata.yaml", '0', "architecture: x86_64\n"), END);

        for (var bytes : List.of(new byte[0], text, gzip(text), gzip(image), END)) {
            assertThat(refusal(bytes)).contains("is not an export");
        }
    }

    @Test
    void tellsAVolumeFromAnInstance() {
        assertThat(refusal(join(entry("backup/index.yaml", '0', "type: custom\n"), END)))
                .contains("holds a volume, not an instance");
    }

    @Test
    void leavesOtherCompressionsToTheServer() throws IOException {
        assertThat(verify(HexFormat.of().parseHex("28b52ffd0400")))
                .isEqualTo(new BackupArchive("", ""));
    }

    @Test
    void refusesAnXzFileWithoutItsEnd() {
        assertThat(refusal(HexFormat.of().parseHex("fd377a585a000102"))).contains("is cut off");
        assertThat(refusal(HexFormat.of().parseHex("fd377a585a000102595a00000000")))
                .startsWith("accepted");
    }

    @Test
    void readsPathsAsUsersPasteThem() {
        var file = folder.resolve("a b.tar");

        assertThat(TypedPath.parse(" \"" + file + "\" ")).contains(file);
        assertThat(TypedPath.parse("~/a.tar"))
                .contains(Path.of(System.getProperty("user.home"), "a.tar"));
        assertThat(TypedPath.parse("a.tar")).isEmpty();
        assertThat(TypedPath.parseAllowingRelative("\"a b\"")).contains(Path.of("a b"));
        assertThat(TypedPath.parse(Character.toString(0x202a) + file)).contains(file);
        assertThat(TypedPath.parse("/a\0")).isEmpty();
    }

    private String refusal(byte[] bytes) {
        try {
            return "accepted as " + verify(bytes);
        } catch (StepPlan.FailedException refused) {
            return ENGLISH.text(refused.words());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private BackupArchive verify(byte[] bytes) throws IOException {
        return BackupArchive.verify(write(bytes), false, _ -> {});
    }

    private Path write(byte[] bytes) throws IOException {
        return Files.write(folder.resolve("archive"), bytes);
    }

    private static byte[] entry(String name, char type, String content) {
        var entry = ByteBuffer.allocate(512 + Math.ceilDiv(content.length(), 512) * 512);
        entry.put(0, name.getBytes(UTF_8))
                .put(124, Integer.toOctalString(content.length()).getBytes(UTF_8));
        entry.put(148, " ".repeat(8).getBytes(UTF_8))
                .put(156, (byte) type)
                .put(257, "ustar".getBytes(UTF_8));
        int checksum = IntStream.range(0, 512).map(entry::get).sum();
        return entry.put(148, Integer.toOctalString(checksum).getBytes(UTF_8))
                .put(512, content.getBytes(UTF_8))
                .array();
    }

    private static byte[] join(byte[]... parts) {
        var all = new ByteArrayOutputStream();
        Stream.of(parts).forEach(all::writeBytes);
        return all.toByteArray();
    }

    private static byte[] gzip(byte[] plain) throws IOException {
        var packed = new ByteArrayOutputStream();
        try (var output = new GZIPOutputStream(packed)) {
            output.write(plain);
        }
        return packed.toByteArray();
    }
}
