package dev.pileus.model.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.yaml.YamlReader;
import dev.pileus.base.Subprocess;
import dev.pileus.base.tar.TarEditor;
import dev.pileus.base.tar.TarReader;
import dev.pileus.model.archives.ArchiveSource;
import dev.pileus.model.archives.InstanceOverrides;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArchiveRewriteTest {
    private static final String CONFIG =
            """
            container:
              config: {user.mode: "0660", user.note: 日本語}
              devices: {}
            snapshots:
            - devices:
                eth0: {type: nic, network: old}
            """;
    private static final String LONG_NAME = "backup/virtual-machine/" + "n".repeat(150);

    @TempDir Path directory;
    private Path archive;

    @BeforeEach
    void pack() throws IOException, InterruptedException {
        Files.createDirectories(directory.resolve("backup/virtual-machine"));
        Files.writeString(
                directory.resolve("backup/index.yaml"),
                "snapshots: [one]\nconfig:\n" + CONFIG.indent(2));
        Files.writeString(directory.resolve("backup/virtual-machine/backup.yaml"), CONFIG);
        Files.writeString(directory.resolve(LONG_NAME), CONFIG.repeat(999));
        archive = directory.resolve("vm.tar.gz");
        Subprocess.start(
                        new ProcessBuilder(
                                        "tar",
                                        "--format=pax",
                                        "-czf",
                                        "vm.tar.gz",
                                        "backup/index.yaml",
                                        "backup/virtual-machine")
                                .directory(directory.toFile()))
                .await();
    }

    @Test
    void editsBothDocumentsAndNoOtherFile() throws IOException {
        var files = new HashMap<String, String>();
        var tar = new TarReader(new GZIPInputStream(new ByteArrayInputStream(upload("old"))));
        for (var entry = tar.next(); entry.isPresent(); entry = tar.next()) {
            files.put(entry.get().name(), TarEditor.text(tar, entry.get()));
        }

        assertThat(files).containsEntry(LONG_NAME, CONFIG.repeat(999));
        assertThat(files.get("backup/index.yaml")).contains("network: new", "- one");
        assertThat(files.get("backup/virtual-machine/backup.yaml"))
                .contains("network: new", "'0660'", "日本語");
    }

    @Test
    void sendsAnUnaffectedArchiveAsItIs() throws IOException {
        assertThat(archive).hasBinaryContent(upload("unused"));
    }

    @Test
    void neverCompletesAnArchiveThatIsCutOff() throws IOException {
        var bytes = Files.readAllBytes(archive);
        Files.write(archive, Arrays.copyOf(bytes, bytes.length - 40));

        assertThatThrownBy(() -> upload("old")).isInstanceOf(EOFException.class);
    }

    @Test
    void clearsOnlyPastExpiryDatesAndTheMarksOfABackup() {
        var index =
                """
                config:
                  container:
                    config: {user.pileus.pause.v1: x, user.pileus.copy-of: y}
                  snapshots:
                  - {name: old, expires_at: 2026-01-01T09:00:00+09:00, config: {user.pileus.pause.v1: x}}
                  - {name: young, expires_at: 2026-01-03T00:00:00Z, stateful: true}
                  - {name: never, expires_at: 0001-01-01T00:00:00Z}
                  dependent_volumes:
                  - volume_snapshots:
                    - {name: data/nested, expires_at: 2026-01-01T00:00:00.5Z}
                    - {name: unset, expires_at: null}
                """;
        var now = Instant.parse("2026-01-02T00:00:00Z");

        assertThat(ArchiveSnapshots.of(YamlReader.read(index), now))
                .isEqualTo(new ArchiveSnapshots(0, List.of("old", "nested"), true, true));
        assertThat(new ArchiveRewrite(ConfigRewrite.NONE, InstanceOverrides.NONE, now).edit(index))
                .contains("2026-01-03T00:00:00Z", "copy-of")
                .doesNotContain("2026-01-01", "pause");
    }

    private byte[] upload(String network) throws IOException {
        var upload = new ByteArrayOutputStream();
        new ArchiveRewrite(
                        ConfigRewrite.NONE.withNetworks(Map.of(network, "new")),
                        InstanceOverrides.NONE,
                        Instant.EPOCH)
                .writer(new ArchiveSource.Local(archive), _ -> {})
                .writeTo(upload);
        return upload.toByteArray();
    }
}
