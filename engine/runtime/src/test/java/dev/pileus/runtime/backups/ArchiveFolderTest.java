package dev.pileus.runtime.backups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pileus.api.ApiException;
import dev.pileus.domain.backups.ArchiveKind;
import dev.pileus.domain.backups.DiskIdMap;
import dev.pileus.domain.backups.DiskIdMap.Range;
import dev.pileus.runtime.HostProgram;
import dev.pileus.runtime.posix.PathHandle;
import dev.pileus.testkit.Slow;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Slow
class ArchiveFolderTest {
    private static final String VOLUME = ArchiveKind.VOLUME.current();
    private static final String CAPABILITY = "security.capability";
    private static final String ACL = "system.posix_acl_access";
    private static final String CENSUS =
            "find . -printf '%P %y %m %U:%G %n %l %T@\\n' | LC_ALL=C sort; find . -type f -exec cksum {} + | LC_ALL=C sort";

    @TempDir Path folder;
    @TempDir Path source;
    @TempDir Path target;

    @ParameterizedTest
    @ValueSource(strings = {"none", "gzip -1"})
    void extractsEachDirectoryAsItWasAddedInAnyOrder(String algorithm) throws Exception {
        var snapshot = ArchiveKind.VOLUME.snapshots() + "/a,b&c\\1;d";
        var bytes = new ByteArrayOutputStream();
        var archives = new ArchiveFolder(folder, 0);
        shell(
                source,
                """
                mkdir -p d/$(printf %0200d 1); echo text > d/file; ln d/file twin; ln -s ./d/file link
                echo odd > "$(printf 'n\\377')"; truncate -s 8M holes; echo end >> holes; mkfifo pipe; chmod 750 .
                """);
        set(source, "twin", "user.bytes", "0a00ff3d");
        var before = shell(source, CENSUS);
        try (var archive = archives.write(bytes, algorithm)) {
            archive.addText(ArchiveKind.INDEX, "name: v1", Instant.EPOCH);
            archive.addTree(snapshot, source);
            shell(source, "rm -r d n*; echo new > new");
            archive.addTree(VOLUME, source);
            archive.finish();
        }

        try (var upload = archives.receive(new ByteArrayInputStream(bytes.toByteArray()))) {
            var contents = upload.inspect();
            assertThat(contents.index().get("name").text()).isEqualTo("v1");
            assertThat(contents.directories()).containsOnly(snapshot, VOLUME);
            upload.extract(VOLUME, target, new DiskIdMap(List.of()));
            assertThat(shell(target, CENSUS)).isEqualTo(shell(source, CENSUS));
            upload.extract(snapshot, target, new DiskIdMap(List.of()));
            assertThat(shell(target, CENSUS)).isEqualTo(before);
            assertThat(get(target, "twin", "user.bytes")).isEqualTo("0a00ff3d");
        }
        assertThat(bytes.size()).isLessThan(1 << 20);
        assertThat(folder).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"gnu", "ustar", "posix"})
    void unpacksLongRunsOfZerosAsHoles(String format) throws Exception {
        shell(
                source,
                """
                mkdir -p backup/volume; echo 'name: v' > backup/index.yaml; cd backup/volume
                long=$(printf %090d 1); mkdir $long; truncate -s 3000001 $long/only first
                seq 9 >> first; seq 9 > last; truncate -s 2M last; cat last first last > several
                ln several twin; chmod 4750 twin; find . -exec touch -d @5 {} +; cd ../..
                tar -cf archive backup --format=\
                """
                        + format);

        try (var bytes = Files.newInputStream(source.resolve("archive"));
                var upload = new ArchiveFolder(folder, 0).receive(bytes)) {
            upload.inspect();
            upload.extract(VOLUME, target, new DiskIdMap(List.of()));
        }

        assertThat(shell(target, CENSUS)).isEqualTo(shell(source.resolve(VOLUME), CENSUS));
        assertThat(shell(target, "du -sm . | cut -f1").strip()).isEqualTo("1");
    }

    @Test
    void mapsShiftedOwnersBackOnceAndKeepsPrivileges() throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"), "needs root");
        shell(
                source,
                """
                touch program other; ln program twin; ln -s program link; mkfifo pipe
                chown -h 1000000:1000000 . link pipe; chown 3000005:1000007 program; chmod 6755 program
                """);

        // cap_net_raw for the root user 1000000, and read access for the user 1000005
        set(source, "program", CAPABILITY, "010000030020000000000000000000000000000040420f00");
        set(
                source,
                "other",
                ACL,
                "0200000001000600ffffffff0200040045420f0004000400ffffffff10000400ffffffff20000400ffffffff");

        OwnerShift.undo(
                source, new DiskIdMap(List.of(new Range(true, true, 1_000_000, 0, 1_000_000_000))));

        assertThat(
                        shell(source, "stat -c '%u:%g' . link pipe other; stat -c '%u:%g %a' twin")
                                .lines())
                .containsExactly("0:0", "0:0", "0:0", "0:0", "2000005:7 6755");
        assertThat(get(source, "program", CAPABILITY)).startsWith("0100000200200000");
        assertThat(get(source, "other", ACL)).contains("0200040005000000");
    }

    @Test
    void anUnfinishedArchiveIsRefused() throws Exception {
        var bytes = new ByteArrayOutputStream();
        Files.write(source.resolve("file"), new byte[1 << 18]);
        var archives = new ArchiveFolder(folder, 0);
        try (var archive = archives.write(bytes, "none")) {
            archive.addTree(VOLUME, source);
            assertThatThrownBy(() -> archive.addTree(VOLUME, source.resolve("missing")))
                    .hasMessageContaining("missing");
        }
        try (var upload = archives.receive(new ByteArrayInputStream(bytes.toByteArray()))) {
            assertThatThrownBy(upload::inspect).hasMessageContaining("The backup is damaged");
        }
    }

    @Test
    void anArchiveWithoutItsChecksumIsRefused() throws Exception {
        var bytes = new ByteArrayOutputStream();
        var archives = new ArchiveFolder(folder, 0);
        try (var archive = archives.write(bytes, "gzip")) {
            archive.addText(ArchiveKind.INDEX, "name: v1", Instant.EPOCH);
            archive.finish();
        }
        try (var upload =
                archives.receive(
                        new ByteArrayInputStream(bytes.toByteArray(), 0, bytes.size() - 8))) {
            assertThatThrownBy(upload::inspect).hasMessageContaining("damaged or cut off: gzip");
        }
    }

    @Test
    void reportsWhyCompressedOutputCannotBeWritten() throws Exception {
        var noise = new byte[1 << 20];
        new Random(1).nextBytes(noise);
        Files.write(source.resolve("noise"), noise);
        var archives = new ArchiveFolder(folder, Long.MAX_VALUE);

        assertThatThrownBy(() ->
                        archives.store(
                                "b",
                                output -> {
                                    try (var archive = archives.write(output, "gzip")) {
                                        archive.addTree(VOLUME, source);
                                        archive.finish();
                                    }
                                }))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining("would be left on the disk");
    }

    @Test
    void keepsNothingOfAnUploadThatWouldFillTheDisk() {
        var body = new ByteArrayInputStream(new byte[1 << 20]);

        assertThatThrownBy(() -> new ArchiveFolder(folder, Long.MAX_VALUE).receive(body))
                .hasMessageContaining("would be left on the disk");

        assertThat(body.available()).isZero();
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void deletesUploadsOfAnEarlierDaemonButNoBackups() throws Exception {
        var archives = new ArchiveFolder(folder, 0);
        archives.store("kept", _ -> {});
        var _ = archives.receive(new ByteArrayInputStream(new byte[1]));

        ArchiveFolder.in(folder);

        assertThat(folder.toFile().list()).containsExactly("kept");
    }

    @Test
    void refusesWhatIsNoTarball() {
        try (var upload =
                new ArchiveFolder(folder, 0).receive(new ByteArrayInputStream(new byte[0]))) {
            assertThatThrownBy(upload::inspect).hasMessageContaining("must be a tarball");
        }
    }

    private static void set(Path directory, String file, String attribute, String hex)
            throws IOException {
        try (var parent = PathHandle.at(directory);
                var child = parent.child(file)) {
            child.attributes()
                    .set(
                            attribute,
                            new String(HexFormat.of().parseHex(hex), StandardCharsets.ISO_8859_1));
        }
    }

    private static String get(Path directory, String file, String attribute) throws IOException {
        try (var parent = PathHandle.at(directory);
                var child = parent.child(file)) {
            return HexFormat.of()
                    .formatHex(
                            child.attributes()
                                    .get(attribute)
                                    .orElseThrow()
                                    .getBytes(StandardCharsets.ISO_8859_1));
        }
    }

    private static String shell(Path directory, String script) throws InterruptedException {
        var ended =
                HostProgram.of("sh", "-ec", "cd \"$0\"\n" + script, directory.toString())
                        .run(Duration.ofMinutes(2));
        assertThat(ended.errors()).isEmpty();
        return ended.output();
    }
}
