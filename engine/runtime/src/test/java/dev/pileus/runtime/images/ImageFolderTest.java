package dev.pileus.runtime.images;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pileus.api.ApiException;
import dev.pileus.api.Image;
import dev.pileus.domain.images.ImageFiles.ImageUpload;
import dev.pileus.domain.images.ImageFiles.InspectedImage;
import dev.pileus.runtime.HostPipe;
import dev.pileus.runtime.HostProgram;
import dev.pileus.testkit.Slow;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Real tarballs, packed and unpacked by the host's own programs.
@Slow
class ImageFolderTest {
    @TempDir Path temporary;
    private ImageFolder images;

    @BeforeEach
    void openFolder() {
        images = ImageFolder.in(temporary.resolve("images"));
    }

    @ParameterizedTest
    @CsvSource({
        "'',.tar",
        "gzip,.tar.gz",
        "xz,.tar.xz",
        "zstd,.tar.zst",
        "bzip2,.tar.bz2",
    })
    void readsEveryCompression(String program, String suffix) throws Exception {
        var file = packed(TestTar.image().write(temporary.resolve("plain")), program);
        var upload = parcel(file);

        var inspected = inspect(upload);

        assertThat(inspected.fingerprint()).isEqualTo(hash(file));
        assertThat(inspected.size()).isEqualTo(Files.size(file));
        assertThat(inspected.suffix()).isEqualTo(suffix);
        assertThat(inspected.manifest().architecture()).isEqualTo("x86_64");
        assertThat(inspected.manifest().createdAt()).isEqualTo(Instant.ofEpochSecond(1700000000));
        assertThat(inspected.manifest().expiresAt()).isEqualTo(Image.NEVER);
        assertThat(inspected.manifest().properties())
                .containsOnly(Map.entry("os", "busybox"), Map.entry("release", "1"));
    }

    @Test
    void keepsAndUnpacksAUnifiedImage() throws Exception {
        assumeRoot();
        var tar =
                TestTar.image()
                        .folder("templates")
                        .program("rootfs/bin/su", "#!/bin/sh\n")
                        .hardLink("rootfs/bin/sudo", "rootfs/bin/su")
                        .link("rootfs/bin/sh", "/bin/su");
        var upload = parcel(packed(tar.write(temporary.resolve("plain")), "gzip"));
        var fingerprint = inspect(upload).fingerprint();
        images.keep(upload, fingerprint);
        images.giveUp(upload);
        assertThat(images.has(fingerprint)).isTrue();
        assertThat(images.files(fingerprint))
                .singleElement()
                .satisfies(file -> {
                    assertThat(file.part()).isEqualTo("metadata");
                    assertThat(file.name()).isEqualTo(fingerprint + ".tar.gz");
                });

        var folder = Files.createDirectory(temporary.resolve("c1"));
        images.unpack(fingerprint, folder);

        assertThat(folder.resolve("metadata.yaml")).hasContent(TestTar.METADATA);
        var bin = folder.resolve("rootfs/bin");
        assertThat(folder.resolve("rootfs/etc/hostname")).hasContent("c1\n");
        assertThat((int) Files.getAttribute(bin.resolve("su"), "unix:mode") & 07777)
                .isEqualTo(04755);
        assertThat(Files.getAttribute(bin.resolve("su"), "unix:ino"))
                .isEqualTo(Files.getAttribute(bin.resolve("sudo"), "unix:ino"));
        assertThat(Files.readSymbolicLink(bin.resolve("sh"))).hasToString("/bin/su");
        assertThat(images.fingerprints()).containsExactly(fingerprint);
        assertThat(temporary.resolve("images")).isDirectoryNotContaining("glob:**incoming*");
    }

    /// It is read in the daemon's own memory.
    @Test
    void refusesALongManifest() throws Exception {
        var manifest = TestTar.METADATA + "#".repeat(1 << 16);
        var file =
                new TestTar()
                        .file("metadata.yaml", manifest)
                        .folder("rootfs")
                        .write(temporary.resolve("long"));
        assertThatThrownBy(() -> inspect(parcel(file)))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining("too large");
    }

    @Test
    void fingerprintOfASplitImageIsOfBothFiles() throws Exception {
        assumeRoot();
        var metadata = TestTar.metadata().write(temporary.resolve("meta"));
        var rootfs =
                new TestTar()
                        .folder("./")
                        .file("./etc/hostname", "c2\n")
                        .write(temporary.resolve("root"));
        var upload = parcel(metadata, rootfs);

        var inspected = inspect(upload);

        assertThat(inspected.fingerprint()).isEqualTo(hash(metadata, rootfs));
        images.keep(upload, inspected.fingerprint());
        assertThat(images.files(inspected.fingerprint()))
                .extracting("part")
                .containsExactly("metadata", "rootfs");
        var folder = Files.createDirectory(temporary.resolve("c2"));
        images.unpack(inspected.fingerprint(), folder);
        assertThat(folder.resolve("rootfs/etc/hostname")).hasContent("c2\n");
        images.delete(inspected.fingerprint());
        assertThat(images.fingerprints()).isEmpty();
    }

    @Test
    void takesASquashfsRootFileSystem() throws Exception {
        assumeRoot();
        assumeTrue(HostProgram.find("mksquashfs").isPresent(), "mksquashfs is not installed");
        var tree = temporary.resolve("tree");
        Files.writeString(Files.createDirectories(tree.resolve("etc")).resolve("hostname"), "c3\n");
        var squashed = temporary.resolve("squashed");
        HostPipe.run(List.of("mksquashfs", tree.toString(), squashed.toString()));
        var upload = parcel(TestTar.metadata().write(temporary.resolve("meta")), squashed);
        var fingerprint = inspect(upload).fingerprint();
        images.keep(upload, fingerprint);

        var folder = Files.createDirectory(temporary.resolve("c3"));
        images.unpack(fingerprint, folder);

        assertThat(folder.resolve("rootfs/etc/hostname")).hasContent("c3\n");
    }

    /// Zeros take next to no place in an image, and all of it on the host.
    @Test
    void refusesWhatUnpacksToTooMuch() throws Exception {
        assumeTrue(HostProgram.find("mksquashfs").isPresent(), "mksquashfs is not installed");
        var tree = Files.createDirectory(temporary.resolve("tree"));
        try (var zeros = new RandomAccessFile(tree.resolve("zeros").toFile(), "rw")) {
            zeros.setLength(1100L << 20);
        }
        var tarball = temporary.resolve("tarball");
        var squashed = temporary.resolve("squashed");
        HostPipe.run(
                List.of("tar", "--zstd", "-cf", tarball.toString(), "-C", tree.toString(), "."));
        HostPipe.run(List.of("mksquashfs", tree.toString(), squashed.toString()));
        for (var rootfs : List.of(tarball, squashed)) {
            var upload =
                    parcel(TestTar.metadata().write(temporary.resolve(rootfs + ".meta")), rootfs);
            assertThatThrownBy(() -> inspect(upload))
                    .hasMessageContaining("The image would unpack to more than 1024 MiB");
        }
    }

    @Test
    void refusesWhatWouldReachOutOfItsFolder() {
        assertHostile(TestTar.image().file("/../x", "x"), "/../x");
        assertHostile(TestTar.image().file("rootfs/../../x", "x"), "rootfs/../../x");
        assertHostile(
                TestTar.image().link("rootfs/a", "/etc").file("rootfs/a/x", "x"), "rootfs/a/x");
        assertHostile(
                TestTar.image().link("./rootfs//a", "/etc").file("rootfs/./a/b/x", "x"),
                "rootfs/./a/b/x");
        assertHostile(TestTar.image().hardLink("rootfs/a", "/etc/passwd"), "/etc/passwd");
        assertHostile(TestTar.image().hardLink("rootfs/a", "../passwd"), "../passwd");
        assertHostile(
                TestTar.image().link("rootfs/a", "/etc").hardLink("rootfs/b", "rootfs/a/passwd"),
                "rootfs/b");
        // GNU tar would call it by the other name
        assertHostile(TestTar.image().disguisedLink("harmless", "rootfs/c", "/etc"), "harmless");
    }

    @Test
    void refusesMetadataThatIsNone() {
        assertRefused(new TestTar().folder("rootfs"), "Metadata tarball is missing metadata.yaml");
        assertRefused(TestTar.metadata(), "The image has no root file system");
        var odd = "Could not parse metadata.yaml: it is no file, empty or too large";
        assertRefused(new TestTar().link("metadata.yaml", "/etc/passwd").folder("rootfs"), odd);
        assertRefused(
                new TestTar().file("metadata.yaml", "a".repeat(2 << 20)).folder("rootfs"), odd);
        assertRefused(
                yaml("a: [1"),
                "Could not parse metadata.yaml: line 1: a bracket is not closed, or a comma is missing");
        assertRefused(
                yaml("- a"),
                "Could not parse metadata.yaml: line 1: lines of the form \"key: value\" are expected");
        assertRefused(
                yaml("!!javax.script.ScriptEngineManager [a]"),
                "Could not parse metadata.yaml: line 1: the value begins with a character that has a meaning in YAML; put it in quotes");
        assertRefused(
                yaml("architecture: vax"),
                "Could not parse metadata.yaml: the architecture \"vax\" is not known");
        assertRefused(
                yaml("{architecture: x86_64, creation_date: today}"),
                "Could not parse metadata.yaml: creation_date is no number of seconds");
    }

    @ParameterizedTest
    @CsvSource({"''", "gzip", "xz", "zstd"})
    void refusesWhatIsCutOff(String program) throws Exception {
        var tar = TestTar.image().file("rootfs/big", "0123456789".repeat(100_000));
        var file = packed(tar.write(temporary.resolve("plain")), program);
        try (var open = new RandomAccessFile(file.toFile(), "rw")) {
            open.setLength(Math.min(open.length() - 20, 1 << 19));
        }
        var upload = parcel(file);

        assertThatThrownBy(() -> inspect(upload)).isInstanceOf(ApiException.class);
    }

    @Test
    void anImageInOneFileCannotBeCutIntoTwo() throws Exception {
        var metadata = Files.readAllBytes(TestTar.metadata().write(temporary.resolve("meta")));
        var whole =
                Files.readAllBytes(
                        TestTar.metadata().folder("rootfs").write(temporary.resolve("whole")));
        var cut = Arrays.mismatch(metadata, whole);
        var first = Files.write(temporary.resolve("1"), Arrays.copyOf(whole, cut));
        var second =
                Files.write(temporary.resolve("2"), Arrays.copyOfRange(whole, cut, whole.length));
        assertThatThrownBy(() -> inspect(parcel(first, second)))
                .isInstanceOf(ApiException.class)
                .hasMessageStartingWith("The image is damaged: a tarball ends early");
    }

    @Test
    void readsOnToTheEndOfWhatFollows() throws Exception {
        var file = TestTar.image().write(temporary.resolve("plain"));
        Files.write(file, new byte[1 << 20], StandardOpenOption.APPEND);
        assertThat(inspect(parcel(packed(file, "gzip"))).suffix()).isEqualTo(".tar.gz");
    }

    /// In a process of its own: this one goes on.
    @Test
    void refusesWhatWouldTakeAllMemory() throws Exception {
        var file = TestTar.withEndlessLinks(temporary.resolve("plain"));
        var upload = parcel(packed(file, "gzip"));
        assertThatThrownBy(() -> inspect(upload)).hasMessage("it needs too much memory (400)");
    }

    @Test
    void refusesWhatIsNoArchive() throws Exception {
        var file = Files.writeString(temporary.resolve("text"), "no archive at all");
        var upload = parcel(file);
        assertThatThrownBy(() -> inspect(upload)).hasMessage("Unsupported compression (400)");
    }

    @Test
    void forgetsWhatWasComingInWhenItStopped() throws Exception {
        var upload = images.expect();
        Files.writeString(upload.metadata(), "half");
        var again = ImageFolder.in(temporary.resolve("images"));
        assertThat(upload.folder()).doesNotExist();
        assertThat(again.fingerprints()).isEmpty();
    }

    private static TestTar yaml(String text) {
        return new TestTar().file("metadata.yaml", text).folder("rootfs");
    }

    private void assertHostile(TestTar tar, String name) {
        assertRefused(tar, "The image has a file that must not be unpacked: \"" + name + "\"");
    }

    private void assertRefused(TestTar tar, String text) {
        var upload = parcel(tar.write(temporary.resolve("refused")));
        assertThatThrownBy(() -> inspect(upload))
                .isInstanceOf(ApiException.class)
                .hasMessageStartingWith(text + " (");
        images.giveUp(upload);
    }

    private InspectedImage inspect(ImageUpload upload) {
        return images.inspect(upload, text -> {});
    }

    private ImageUpload parcel(Path... files) {
        var upload = images.expect();
        try {
            Files.copy(files[0], upload.metadata());
            if (files.length > 1) {
                Files.copy(files[1], upload.rootfs());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return upload.with(files.length > 1);
    }

    private Path packed(Path file, String program) {
        if (program.isEmpty()) {
            return file;
        }
        assumeTrue(HostProgram.find(program).isPresent(), program + " is not installed");
        var packed = temporary.resolve("packed");
        HostPipe.run(List.of(program, "-c", file.toString()), packed);
        return packed;
    }

    private static String hash(Path... files) throws Exception {
        var digest = MessageDigest.getInstance("SHA-256");
        for (var file : files) {
            digest.update(Files.readAllBytes(file));
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    private static void assumeRoot() {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can set owners");
    }
}
