package dev.pileus.base;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class LocalFolderTest {
    private static final List<String> PIECES =
            List.of(
                    "a",
                    "A",
                    "é",
                    "e\u0301",
                    "É",
                    ".",
                    "..",
                    "/",
                    "\\",
                    ":",
                    "C:",
                    "_",
                    " ",
                    " (2)",
                    "nul",
                    "COM1",
                    ".txt",
                    "*",
                    "\0",
                    "\n",
                    "\ud800",
                    "😀".repeat(40),
                    "x".repeat(250),
                    "link");

    static Stream<Configuration> platforms() {
        return Stream.of(Configuration.unix(), Configuration.osX(), Configuration.windows());
    }

    @ParameterizedTest
    @MethodSource("platforms")
    void keepsEveryFileApartAndInsideTheFolder(Configuration platform) throws IOException {
        for (int seed = 0; seed < 40; seed++) {
            try (var system = Jimfs.newFileSystem(platform)) {
                var folder = Files.createDirectory(system.getPath("chosen").toAbsolutePath());
                var outside = folder.resolveSibling("outside");
                Files.createSymbolicLink(folder.resolve("link"), outside);
                var names = names(new Random(seed));
                var local = new LocalFolder(folder, names);
                var created = new ArrayList<Path>();
                for (var name : names) {
                    created.add(
                            Files.writeString(local.createFile(name), "file " + created.size()));
                }
                for (int i = 0; i < names.size(); i++) {
                    var file = created.get(i);
                    var given = String.valueOf(file.getFileName());
                    assertThat(Files.readString(file)).as("seed %d", seed).isEqualTo("file " + i);
                    assertThat(file.toRealPath().getParent()).as("seed %d", seed).isEqualTo(folder);
                    assertThat(given.getBytes(StandardCharsets.UTF_8)).hasSizeLessThan(256);
                    assertThat(FileNames.legal(folder, given)).isEqualTo(given);
                    if (LocalFolder.isRenamed(names.get(i), file)) {
                        assertThat(names).as("seed %d", seed).doesNotContain(given);
                    }
                }
                assertThat(outside).doesNotExist();
            }
        }
    }

    private static List<String> names(Random random) {
        return Stream.generate(() ->
                        random.ints(random.nextInt(4), 0, PIECES.size())
                                .mapToObj(PIECES::get)
                                .collect(Collectors.joining()))
                .distinct()
                .limit(60)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "libc6:amd64.list, libc6_amd64.list",
        "..\\up, .._up",
        "C:\\x, C__x",
        "/etc/passwd, _etc_passwd",
        "'..', _",
        "'', _",
        "end., end_",
        "'end ', end_",
        "NUL, _NUL",
        "aux.tar.gz, _aux.tar.gz",
        "'con .h', '_con .h'",
        "COM¹, _COM¹",
        "console, console",
        ".profile, .profile",
        "設定.txt, 設定.txt"
    })
    void replacesWhatWindowsRefusesOrMisreads(String name, String expected) {
        assertThat(FileNames.portable(name)).isEqualTo(expected);
    }

    @Test
    void shortensBetweenCharactersAndKeepsTheExtension() {
        assertThat(FileNames.portable("😀".repeat(99) + ".tar.gz"))
                .isEqualTo("😀".repeat(61) + "~.tar.gz");
    }

    @Test
    void keepsTheNamesThatLinuxAccepts() throws IOException {
        try (var system = Jimfs.newFileSystem(Configuration.unix())) {
            var names = List.of("a", "A", "a:b", "a\\b", "nul", "end.", "x".repeat(255));
            var local = new LocalFolder(system.getPath("/work"), names);
            for (var name : names) {
                assertThat(local.createFile(name)).hasFileName(name);
            }
        }
    }
}
