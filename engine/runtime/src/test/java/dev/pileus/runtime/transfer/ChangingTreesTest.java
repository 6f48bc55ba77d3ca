package dev.pileus.runtime.transfer;

import static dev.pileus.runtime.transfer.Trees.census;
import static dev.pileus.runtime.transfer.Trees.sh;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.domain.transfer.Differences.Pass;
import dev.pileus.runtime.storage.DirFolders;
import dev.pileus.runtime.storage.TarStreams;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Trees that change while they are read. A stream's reader is held by leaving its output unread,
/// and `cp` by leases on the files.
class ChangingTreesTest {

    /// Two files that each exceed all buffers, so that a held reader is within the first one.
    private static final String LARGE = "yes a | head -c 16M >a; yes b | head -c 16M >b";

    /// Takes leases on `a` and `b`, and runs a script as soon as another process opens one of them.
    private static final String GATE =
            """
            alarm 300; $| = 1; $SIG{IO} = sub { exit(system("sh", "-ec", $ARGV[0]) ? 1 : 0) };
            for (qw(a b)) { open($f{$_}, "<", $_) && fcntl($f{$_}, 1024, 1) or die "lease: $!" }
            print "."; sleep 1 while 1
            """;

    @TempDir Path temporary;
    private Path from;
    private Path to;

    @BeforeEach
    void create() throws IOException {
        from = Files.createDirectory(temporary.resolve("from"));
        to = temporary.resolve("to");
    }

    @Test
    void copiesATreeWhoseEntriesVanishAppearAndChangeTheirType() throws Exception {
        sh(from, "echo a >a; echo b >b; mkdir d; touch d/1 d/2 kept");

        copyWhile("rm -r a b d; echo file >d; mkdir new; ln -s /etc new/link");

        assertThat(census(to)).isEqualTo(census(from));
    }

    @Test
    void refusesACopyWhoseSourceIsDeletedMeanwhile() throws Exception {
        sh(from, "echo a >a; echo b >b");

        assertThatThrownBy(() -> copyWhile("mv ../from ../old; mkdir ../from; rm a b"))
                .hasMessageContaining("renamed, replaced or deleted");
        assertThat(to).doesNotExist();
    }

    @Test
    void aDifferenceEndsAShrunkFileWithItsLastByte() throws Exception {
        sh(from, LARGE + "; touch c");

        sendDifferenceWhile("truncate -s 12345678 a; rm b c; mkdir c");

        assertThat(Files.mismatch(from.resolve("a"), to.resolve("a"))).isEqualTo(-1);
        assertThat(to.resolve("b")).doesNotExist();
        assertThat(to.resolve("c")).isDirectory();
    }

    /// Rewriting the file has the effect of a new file that gets a deleted one's inode number.
    @Test
    void aDifferenceLinksNoNameToOutdatedContent() throws Exception {
        sh(from, LARGE + "; echo old >0; ln 0 z");

        sendDifferenceWhile(
                "was=$(stat -c %z z); while [ \"$(stat -c %z z)\" = \"$was\" ]; do echo new >z; done");

        assertThat(to.resolve("z")).hasContent("new");
    }

    @Test
    void aTarballOmitsAFileThatVanishes() throws Exception {
        sh(from, LARGE);

        try (var stream = new TarStreams().read(from)) {
            new TarStreams().receive(readWhile(stream, "rm a b"), to);
        }

        assertThat(to.toFile().listFiles())
                .singleElement()
                .satisfies(file -> assertThat(file).hasSize(16 << 20));
    }

    @Test
    void aTarballFailsForAFileThatShrinks() throws Exception {
        sh(from, LARGE);

        try (var stream = new TarStreams().read(from)) {
            assertThatThrownBy(() -> readWhile(stream, "truncate -s 5 a b"))
                    .hasMessageContaining("File shrank by");
        }
    }

    private void copyWhile(String change) throws Exception {
        var gate =
                new ProcessBuilder("perl", "-e", GATE, change)
                        .directory(from.toFile())
                        .redirectErrorStream(true)
                        .start();

        try {
            assertThat(gate.getInputStream().read()).isEqualTo('.');
            new DirFolders().copy(from, to);
            assertThat(gate.waitFor()).isZero();
        } finally {
            gate.destroyForcibly();
        }
    }

    private void sendDifferenceWhile(String change) throws Exception {
        var differences = new TreeDifferences(temporary, InstantSource.system());
        try (var sender = differences.toEmpty();
                var stream = sender.next(from, Pass.LAST)) {
            differences.apply(Files.createDirectory(to), readWhile(stream, change));
        }
    }

    /// Reads a stream, and changes the source after the first MiB.
    private InputStream readWhile(InputStream stream, String change) throws Exception {
        var bytes = new ByteArrayOutputStream();
        bytes.write(stream.readNBytes(1 << 20));
        sh(from, change);
        stream.transferTo(bytes);
        return new ByteArrayInputStream(bytes.toByteArray());
    }
}
