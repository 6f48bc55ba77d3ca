package dev.pileus.runtime.images;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/// Tarballs as an honest or a hostile hand makes them.
final class TestTar {
    static final String METADATA =
            """
            architecture: x86_64
            creation_date: 1700000000
            properties: {os: busybox, release: 1}
            """;

    private record Entry(
            String name, byte type, String target, String content, int mode, String disguise) {}

    private final List<Entry> entries = new ArrayList<>();

    /// A whole image without anything odd.
    static TestTar image() {
        return metadata().folder("rootfs").file("rootfs/etc/hostname", "c1\n");
    }

    static TestTar metadata() {
        return new TestTar().file("metadata.yaml", METADATA);
    }

    TestTar file(String name, String content) {
        return add(name, TarConstants.LF_NORMAL, "", content, 0644);
    }

    TestTar program(String name, String content) {
        return add(name, TarConstants.LF_NORMAL, "", content, 04755);
    }

    TestTar folder(String name) {
        return add(name, TarConstants.LF_DIR, "", "", 0755);
    }

    TestTar link(String name, String target) {
        return add(name, TarConstants.LF_SYMLINK, target, "", 0777);
    }

    TestTar hardLink(String name, String target) {
        return add(name, TarConstants.LF_LINK, target, "", 0644);
    }

    /// A block device with the numbers 0:0, which no driver has.
    TestTar device(String name) {
        return add(name, TarConstants.LF_BLK, "", "", 0600);
    }

    /// A link that GNU tar calls by another name.
    TestTar disguisedLink(String name, String realName, String target) {
        entries.add(new Entry(name, TarConstants.LF_SYMLINK, target, "", 0777, realName));
        return this;
    }

    private TestTar add(String name, byte type, String target, String content, int mode) {
        entries.add(new Entry(name, type, target, content, mode, ""));
        return this;
    }

    Path write(Path file) {
        try (var tar = new TarArchiveOutputStream(Files.newOutputStream(file))) {
            for (var entry : entries) {
                // names are kept as they are, also such as no decent program writes
                var header = new TarArchiveEntry(entry.name(), entry.type(), true);
                header.setLinkName(entry.target());
                header.setMode(entry.mode());
                // equal entries have equal bytes
                header.setModTime(0);
                if (!entry.disguise().isEmpty()) {
                    header.addPaxHeader("GNU.sparse.name", entry.disguise());
                }
                var content = entry.content().getBytes(StandardCharsets.UTF_8);
                header.setSize(content.length);
                tar.putArchiveEntry(header);
                tar.write(content);
                tar.closeArchiveEntry();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return file;
    }

    /// A tarball whose symbolic links have names of 200 MB together.
    static Path withEndlessLinks(Path file) throws IOException {
        try (var tar = new TarArchiveOutputStream(Files.newOutputStream(file))) {
            for (var i = 0; i < 200; i++) {
                var name = ("rootfs/" + i + "x".repeat(1 << 20)).getBytes(StandardCharsets.UTF_8);
                var header =
                        new TarArchiveEntry(
                                "././@LongLink", TarConstants.LF_GNUTYPE_LONGNAME, true);
                header.setSize(name.length);
                tar.putArchiveEntry(header);
                tar.write(name);
                tar.closeArchiveEntry();
                tar.putArchiveEntry(new TarArchiveEntry("link", TarConstants.LF_SYMLINK));
                tar.closeArchiveEntry();
            }
        }
        return file;
    }
}
