package dev.pileus.model.backup.files;

import static dev.pileus.model.backup.retention.ArchiveFixture.ENGLISH;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.testkit.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileIndexTest {
    private static final String SHIFTED =
            "[{\"Isuid\":true,\"Isgid\":true,\"Hostid\":1000000,\"Nsid\":0,\"Maprange\":65536}]";

    @TempDir Path folder;

    private final ArchivedTree web = ArchivedTree.instance(Map.of());

    private FileIndex scan(ArchivedTree tree) throws IOException {
        return FileIndex.scan(tree.write(folder), _ -> {});
    }

    private static String text(FileIndex index, String path) throws IOException {
        var text = new StringBuilder();
        index.read(
                List.of(index.follow(path)),
                (_, content) -> text.append(new String(content.readAllBytes(), UTF_8)),
                _ -> {});
        return text.toString();
    }

    static String failure(ThrowingCallable call) {
        return ENGLISH.text(catchThrowableOfType(FailedException.class, call).words());
    }

    @Test
    void listsOnlyLiveFilesWithFoldersFirst() throws IOException {
        var index =
                scan(
                        web.file("//backup/snapshots/s0/rootfs/a", "old")
                                .file("//backup/container/backup.yaml", "")
                                .file("//./backup/container/rootfs/a", "live")
                                .file("z/設定.txt", "日本語")
                                .file("caf\udce9", "latin")
                                .file("caf\udce8", "other")
                                .file("//backup/snapshots/s1/rootfs/b", "old"));

        assertThat(index.children("/"))
                .extracting(ArchivedFile::path)
                .containsExactly("/z", "/a", "/caf\udce8", "/caf\udce9");
        assertThat(List.of(text(index, "a"), text(index, "/z/設定.txt"), text(index, "/caf\udce9")))
                .containsExactly("live", "日本語", "latin");
        assertThat(failure(() -> index.find("/b"))).startsWith("/b does not exist in default/web");
        assertThat(failure(() -> index.children("/a"))).isEqualTo("/a is not a folder.");
    }

    @Test
    void followsLinksOnlyWithinTheArchive() throws IOException {
        var index =
                scan(
                        web.file("usr/lib/x", "x")
                                .link("lib", "usr/lib")
                                .link("usr/up", "../../../../lib/../lib/x")
                                .link("usr/absolute", "/lib")
                                .link("host", "/etc/passwd")
                                .link("loop", "loop"));

        assertThat(List.of("/lib/x", "/usr/up", "/usr/absolute/x", "/../lib/./x"))
                .allMatch(path -> index.follow(path).path().equals("/usr/lib/x"));
        assertThat(index.find("/lib").target()).isEqualTo("usr/lib");
        assertThat(index.children("/lib")).extracting(ArchivedFile::name).containsExactly("x");
        assertThat(failure(() -> index.follow("/host"))).contains("does not exist");
        assertThat(failure(() -> index.follow("/loop"))).contains("too many");
    }

    @Test
    void takesNoLinkOutOfAVolumeForOneIntoIt() throws IOException {
        var index =
                scan(
                        ArchivedTree.volume(Map.of())
                                .file("a", "")
                                .link("absolute", "/a")
                                .link("up", "../a"));

        assertThat(failure(() -> index.follow("absolute"))).contains("leads out of the volume");
        assertThat(failure(() -> index.follow("up"))).contains("leads out of the volume");
    }

    @Test
    void findsTheDataOfHardLinksUnderEarlierNames() throws IOException {
        var index =
                scan(
                        web.file("bin/a", "data")
                                .hardLink("opt/b", "bin/a")
                                .hardLink("opt/c", "opt/b")
                                .hardLink("opt/early", "late")
                                .file("late", "")
                                .hardLink("opt/out", "///etc/passwd"));
        var delivered = new ArrayList<String>();

        index.read(
                index.tree("/opt"),
                (names, content) ->
                        delivered.add(
                                names.stream().map(ArchivedFile::name).toList()
                                        + new String(content.readAllBytes(), UTF_8)),
                _ -> {});

        assertThat(delivered).containsExactly("[b, c]data");
        assertThat(index.children("/opt"))
                .extracting(ArchivedFile::type)
                .containsExactly(
                        ArchivedFile.Type.FILE,
                        ArchivedFile.Type.FILE,
                        ArchivedFile.Type.SPECIAL,
                        ArchivedFile.Type.SPECIAL);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "container: {config: %s}",
                "instance: {config: %s}",
                "volume: {config: %s}",
                "volumes: [{config: %s}]"
            })
    void showsOwnersAsTheContainerSeesThem(String config) throws IOException {
        var keys = "{volatile.idmap.last: '" + SHIFTED + "'}";
        var index =
                scan(
                        web.file("//backup/index.yaml", "config: {" + config.formatted(keys) + "}")
                                .with(04750, 1_000_033)
                                .file("a", "four")
                                .with(0644, 5)
                                .file("unmapped", ""));

        assertThat(index.find("/a"))
                .isEqualTo(
                        new ArchivedFile(
                                "/a",
                                ArchivedFile.Type.FILE,
                                4,
                                04750,
                                33,
                                33,
                                ArchivedTree.MODIFIED,
                                "",
                                Set.of()));
        assertThat(index.find("/unmapped").uid()).isEqualTo(65534);
    }

    @Test
    void takesOwnersFromTheManifestIfTheIndexIsUnreadable() throws IOException {
        var tree =
                ArchivedTree.instance(
                        Map.of("config", Map.of("volatile.last_state.idmap", SHIFTED)));

        var index = scan(tree.file("//backup/index.yaml", "[").with(0644, 1_000_007).file("a", ""));

        assertThat(index.find("/a").gid()).isEqualTo(7);
    }

    @Test
    void namesTheDiskThatHoldsAPath() throws IOException {
        var devices =
                Map.of(
                        "root", Map.of("type", "disk", "pool", "local", "path", "/"),
                        "db",
                                Map.of(
                                        "type",
                                        "disk",
                                        "pool",
                                        "fast",
                                        "source",
                                        "db/sub",
                                        "path",
                                        "/var/run/db/"),
                        "own",
                                Map.of(
                                        "type", "disk", "pool", "fast", "source", "own", "path",
                                        "srv/own"),
                        "host", Map.of("type", "disk", "source", "/usr/share", "path", "/host"));
        var index =
                scan(
                        ArchivedTree.instance(Map.of("expanded_devices", devices))
                                .link("var/run", "/run")
                                .file("run/db/covered", "")
                                .file("//backup/own/volume/a", "dependent"));

        assertThat(failure(() -> index.find("/run/db/covered")))
                .contains("attached volume fast/db,", "Look for /sub/covered in");
        assertThat(failure(() -> index.children("/host"))).contains("disk /usr/share");
        assertThat(index.children("/run"))
                .extracting(ArchivedFile::type)
                .containsExactly(ArchivedFile.Type.MOUNT);
        assertThat(text(index, "/srv/own/a")).isEqualTo("dependent");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--format=gnu",
                "--format=posix -z",
                "--format=posix --sparse-version=0.1 --zstd",
                "--format=oldgnu -J"
            })
    void readsWhatGnuTarWrites(String options) throws IOException {
        var name = "長".repeat(80);
        Files.writeString(
                folder.resolve("pack"),
                """
                cd "$1"; r=backup/container/rootfs; mkdir -p $r/d
                printf a > $r/holes; truncate -s 1M $r/holes; printf b >> $r/holes; truncate -s 2M $r/holes
                printf long > $r/d/%1$s; ln $r/d/%1$s $r/hard; ln -s d/%1$s $r/soft
                touch -d @-86400 $r/old; mkfifo $r/pipe
                tar --sparse --sort=name %2$s -cf export backup
                """
                        .formatted(name, options));
        Command.of("sh", "-e", folder.resolve("pack").toString(), folder.toString()).output();

        var index =
                FileIndex.scan(
                        web.write(folder, Files.readAllBytes(folder.resolve("export"))), _ -> {});
        new LocalExtraction(index, _ -> {}).to("/holes", folder.resolve("copy"), false);

        var holes = folder.resolve("backup/container/rootfs/holes");
        assertThat(folder.resolve("copy")).hasSameBinaryContentAs(holes);
        assertThat(text(index, "/holes").equals(Files.readString(holes))).isTrue();
        assertThat(List.of(text(index, "/hard"), text(index, "/soft"))).containsOnly("long");
        assertThat(index.find("/old").modified()).isEqualTo(Instant.ofEpochSecond(-86400));
        assertThat(index.find("/pipe").type()).isEqualTo(ArchivedFile.Type.SPECIAL);
    }

    @ParameterizedTest
    @ValueSource(strings = {"content", "ustar"})
    void refusesAChangedArchive(String changed) throws IOException {
        var archive = web.file("a", "content").write(folder);
        ArchivedTree.damage(folder, changed, "x".repeat(changed.length()));

        assertThat(failure(() -> FileIndex.scan(archive, _ -> {})))
                .contains("is damaged", "does not match its checksum");
    }

    @Test
    void callsNoIntactArchiveDamaged() throws IOException {
        var archive = web.write(folder, "no tarball".getBytes(UTF_8));

        assertThat(failure(() -> FileIndex.scan(archive, _ -> {})))
                .startsWith("Cannot read archive.tar");
    }

    @Test
    void readsSmallWantedFilesInTheSameScan() throws IOException {
        var archive = web.file("etc/a", "kept").file("b", "other").write(folder);
        var index =
                FileIndex.scan(
                        archive,
                        Optional.of("/etc"),
                        _ -> {},
                        damage -> {
                            throw new FailedException(damage);
                        });
        Files.delete(ArchivedTree.file(folder));

        assertThat(text(index, "/etc/a")).isEqualTo("kept");
        assertThat(failure(() -> text(index, "/b"))).contains("archive.tar");
    }

    @Test
    void reportsProgressAndCanBeCancelled() throws IOException {
        var archive = web.file("a", "x".repeat(1 << 20)).write(folder);
        var reported = new ArrayList<Long>();

        FileIndex.scan(archive, reported::add);

        assertThat(reported).isSorted().hasSizeGreaterThan(2).endsWith(archive.item().bytes());
        try {
            assertThatThrownBy(
                            () -> FileIndex.scan(archive, _ -> Thread.currentThread().interrupt()))
                    .isInstanceOf(CancellationException.class);
        } finally {
            Thread.interrupted();
        }
    }
}
