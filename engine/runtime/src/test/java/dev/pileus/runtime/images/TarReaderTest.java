package dev.pileus.runtime.images;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.base.tar.AmbiguousEntryException;
import dev.pileus.base.tar.TarReader;
import dev.pileus.base.tar.TarRepair;
import dev.pileus.runtime.HostPipe;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StreamCorruptedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares the reader with the host's GNU tar.
class TarReaderTest {
    private static final String END = "\0".repeat(1024);
    private static final String FILE = entry("file", '0', "");
    private static final String SPARSE =
            pax('x', "GNU.sparse.major=1", "GNU.sparse.minor=0", "GNU.sparse.realsize=9000");

    @TempDir Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "gnu",
                "oldgnu",
                "posix --sparse-version=0.0",
                "posix --sparse-version=0.1",
                "posix"
            })
    void readsWhatGnuTarWritesWithLargeSparseFiles(String format) throws Exception {
        shell(
                """
                mkdir tree; cd tree; long=$(printf %0150d 1); mkdir $long; ln -s $long link; mkfifo pipe
                echo a > "$(printf 'n\\377')"; echo ab > "$(printf 'n\\376')"; truncate -s 3G empty
                for i in $(seq 40); do truncate -s ${i}G $long/holes; echo data >> $long/holes; done
                tar -cSf ../archive * --format=\
                """
                        + format);

        assertThat(read(Files.readString(folder.resolve("archive"), ISO_8859_1)))
                .isEqualTo(unpacked());
        assertThat(TarCheck.here(folder.resolve("archive"), Compression.NONE).top())
                .contains("empty");
    }

    static Stream<String> unusual() {
        return Stream.of(
                entry("_", 'L', "long\0ignored") + FILE,
                pax('x', "path=extended") + entry("_", 'L', "long") + FILE,
                pax('x', "path=first", "path=second") + FILE,
                pax('x', "comment=\n14 path=inner") + FILE,
                pax('x', "size=0") + entry("outer", '0', FILE),
                pax('x', "size=512") + entry("outer", '0', "") + FILE,
                pax('x', "path=renamed") + entry("outer/", '0', FILE),
                pax('x', "linkpath=extended") + entry("_", 'K', "long") + entry("link", '2', ""),
                pax(
                                'x',
                                "GNU.sparse.major=1",
                                "GNU.sparse.minor=0",
                                "GNU.sparse.realsize=512",
                                "GNU.sparse.name=real",
                                "path=other/",
                                "size=1024")
                        + entry("outer", '0', "")
                        + padded("1\n0\n512\n")
                        + FILE,
                pax('g', "comment=commit") + entry("directory/", '0', ""),
                FILE + "\0".repeat(512) + entry("late", '0', ""));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("unusual")
    void readsUnusualHeadersAsGnuTarUnpacksThem(String entries) throws Exception {
        Files.writeString(folder.resolve("archive"), entries + END, ISO_8859_1);
        shell("mkdir tree; tar -xf archive -C tree");

        assertThat(read(entries + END)).isEqualTo(unpacked());
    }

    static Stream<String> ambiguous() {
        return Stream.of(
                entry("directory", '5', FILE),
                entry("directory/", '0', FILE),
                entry("link", '1', FILE),
                entry("link", '2', FILE),
                entry("dump", 'D', ""),
                entry("sparse", 'S', ""),
                pax('X', "path=other") + FILE,
                pax('g', "path=other") + FILE,
                pax('x', "path=other") + pax('x', "mtime=1") + FILE,
                pax('x', "path=a\0b") + FILE,
                pax('x', "path=") + FILE,
                pax('x', "path=dangling"),
                pax('x', "GNU.sparse.name=other") + FILE,
                pax('x', "GNU.sparse.size=512") + FILE,
                entry("_", 'L', "x".repeat(9 << 20)) + FILE,
                SPARSE + entry("short", '0', padded("1\n0\n0\n") + FILE),
                SPARSE + entry("long", '0', padded("1\n0\n512\n")) + FILE,
                SPARSE + entry("beyond", '0', padded("1\n8999\n2\n") + "ab"),
                SPARSE + entry("unaligned", '0', padded("2\n0\n1\n600\n1\n") + "ab"));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("ambiguous")
    void refusesWhatCanBeReadInTwoWays(String entries) {
        assertThatThrownBy(() -> read(entries + END)).isInstanceOf(AmbiguousEntryException.class);
    }

    @Test
    void refusesMalformedHeaders() {
        for (var entries :
                List.of(
                        FILE.replace("file", "fine"),
                        pax('x', " path=other"),
                        pax('x', "size=-1"),
                        entry("_", 'x', "99 a=b\n"))) {
            assertThatThrownBy(() -> read(entries + FILE + END))
                    .isInstanceOf(StreamCorruptedException.class);
        }
    }

    @Test
    void countsTheWholePagesOfASparseFile() throws IOException {
        var tar = reader(SPARSE + entry("file", '0', padded("1\n4095\n2\n") + "ab"));

        assertThat(tar.next().orElseThrow().space()).isEqualTo(8192);
    }

    /// The map has the form that GNU tar 1.34 writes for a file that grows twice during its scan.
    @Test
    void readsARepairedFileThatGrewWhileItWasArchived() throws Exception {
        var grown = log("3\n8192\n810\n9002\n1\n9000\n0\n", "a".repeat(811)) + padded("b");

        var tarball = repaired(grown + FILE + END) + END;

        Files.writeString(folder.resolve("archive"), tarball, ISO_8859_1);
        shell("mkdir tree; tar -xf archive -C tree");
        assertThat(read(tarball)).containsExactly("file 0", "log 9000").isEqualTo(unpacked());
        assertThat(folder.resolve("tree/log")).hasContent("\0".repeat(8192) + "a".repeat(808));
    }

    @Test
    void repairDropsOnlyTheZerosBetweenSoundEntries() throws Exception {
        var sparse = log("2\n8192\n808\n9000\n0\n", "\0".repeat(808));
        var large = pax('x', "size=1024") + entry("large", '0', "") + END;

        assertThat(repaired(sparse + padded("\0") + large + END)).isEqualTo(sparse + large);
    }

    @Test
    void repairPassesAVeryLongMapUnlessItsFileHasGrown() throws Exception {
        var map = "100001\n" + "0\n0\n".repeat(100_000);
        var sound = log(map + "8999\n1\n", "a");

        assertThat(repaired(sound)).isEqualTo(sound);
        assertThatThrownBy(() -> repaired(log(map + "8999\n2\n", "ab")))
                .hasMessageContaining("\"log\" changed while it was read");
    }

    private static String log(String map, String data) {
        return pax(
                        'x',
                        "GNU.sparse.major=1",
                        "GNU.sparse.minor=0",
                        "GNU.sparse.name=log",
                        "GNU.sparse.realsize=9000")
                + entry("_", '0', padded(map) + data);
    }

    private static String repaired(String tarball) throws IOException, InterruptedException {
        var output = new ByteArrayOutputStream();
        TarRepair.copyEntries(new ByteArrayInputStream(tarball.getBytes(ISO_8859_1)), output);
        return output.toString(ISO_8859_1);
    }

    private static TarReader reader(String tarball) {
        return new TarReader(new ByteArrayInputStream(tarball.getBytes(ISO_8859_1)));
    }

    private static List<String> read(String tarball) throws IOException {
        var lines = new ArrayList<String>();
        var tar = reader(tarball);
        for (var next = tar.next(); next.isPresent(); next = tar.next()) {
            var entry = next.get();
            lines.add(
                    entry.name().replaceFirst("/$", "")
                            + switch (entry.type()) {
                                case FILE, SPARSE_FILE -> " " + entry.size();
                                case DIRECTORY -> " d";
                                case SPECIAL -> " p";
                                case SYMBOLIC_LINK, HARD_LINK -> " l" + entry.linkName();
                            });
        }
        return lines.stream().sorted().toList();
    }

    private List<String> unpacked() throws IOException {
        shell("find tree -mindepth 1 -type f -printf '%P %s\\n' -o -printf '%P %y%l\\n' > list");
        return Files.readAllLines(folder.resolve("list"), ISO_8859_1).stream().sorted().toList();
    }

    private void shell(String script) {
        HostPipe.run(List.of("sh", "-ec", "cd \"$0\"; " + script, folder.toString()));
    }

    private static String pax(char type, String... records) {
        return entry(
                "_",
                type,
                Stream.of(records)
                        .map(one -> "%02d %s\n".formatted(one.length() + 4, one))
                        .collect(Collectors.joining()));
    }

    private static String entry(String name, char type, String content) {
        var entry = new TarArchiveEntry(name, (byte) type, true);
        entry.setSize(content.length());
        entry.setMode(0755);
        var header = new byte[512];
        entry.writeEntryHeader(header);
        return new String(header, ISO_8859_1) + padded(content);
    }

    private static String padded(String text) {
        return text + "\0".repeat(Math.floorMod(-text.length(), 512));
    }
}
