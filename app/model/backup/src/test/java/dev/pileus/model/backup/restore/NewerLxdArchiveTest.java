package dev.pileus.model.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.yaml.YamlNode;
import dev.pileus.api.yaml.YamlReader;
import dev.pileus.base.Subprocess;
import dev.pileus.base.tar.TarEditor;
import dev.pileus.base.tar.TarReader;
import dev.pileus.model.archives.ArchiveSource;
import dev.pileus.model.archives.InstanceOverrides;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Archives in the layouts of LXD 5.21.7 and 6.9, which have no `backup.yaml`.
class NewerLxdArchiveTest {
    private static final String FORMAT_ONE =
            """
            type: container
            config:
              container: {name: web, config: {}, devices: {}}
              volume: {name: web, config: {volatile.uuid: u1}}
            """;
    private static final String VOLUMES =
            """
              - {name: web, type: custom, config: {user.of: volume}, snapshots: [{name: monday}]}
            """;
    private static final KeyTranslation TO_INCUS =
            new KeyTranslation(Map.of(), "guestapi", FirmwareKeys.SWITCHES);

    @TempDir Path directory;

    @Test
    void convertsAnInstanceWithoutItsAttachedVolumes() throws Exception {
        var index =
                """
                type: container
                config:
                  version: 2
                  instance: {name: web, config: {security.devlxd: "false"}}
                  snapshots: [{name: old}]
                  pools: [{name: root}, {name: other}]
                  volumes:
                  - {name: web, type: container, config: {user.of: root}, snapshots: [{name: old}]}
                """;
        var files = files(upload(index + VOLUMES, TO_INCUS));

        var converted = document(files, "backup/index.yaml").get("config");
        assertThat(new YamlNode[] {converted, document(files, "backup/container/backup.yaml")})
                .allSatisfy(config -> {
                    assertThat(config.entries())
                            .containsOnlyKeys(
                                    "container", "snapshots", "pool", "volume", "volume_snapshots");
                    assertThat(config.get("container").get("config").entries())
                            .containsOnlyKeys("security.guestapi");
                    assertThat(config.get("pool").get("name").text()).isEqualTo("root");
                    assertThat(config.get("volume").get("config").get("user.of").text())
                            .isEqualTo("root");
                    assertThat(config.get("volume_snapshots").items().getFirst().get("name").text())
                            .isEqualTo("old");
                });
        assertThat(files).containsEntry("backup/data", "kept");
    }

    @Test
    void convertsAVolume() throws Exception {
        var index = "type: custom\nconfig:\n  version: 2\n  volumes:\n" + VOLUMES;
        var files = files(upload(index, KeyTranslation.NONE));

        var config = document(files, "backup/index.yaml").get("config");
        assertThat(config.entries()).containsOnlyKeys("volume", "volume_snapshots");
        assertThat(config.get("volume_snapshots").items().getFirst().get("name").text())
                .isEqualTo("monday");
        assertThat(files).containsOnlyKeys("backup/index.yaml", "backup/data");
    }

    @Test
    void addsTheFileThatIncusReadsThoughNoKeyChanges() throws Exception {
        assertThat(
                        document(
                                        files(upload(FORMAT_ONE, TO_INCUS)),
                                        "backup/container/backup.yaml")
                                .entries())
                .containsOnlyKeys("container", "volume");
    }

    @Test
    void sendsTheSameVersionItsOwnBytes() throws Exception {
        var sent = upload(FORMAT_ONE, KeyTranslation.NONE);

        assertThat(directory.resolve("web.tar.gz")).hasBinaryContent(sent);
    }

    @Test
    void keepsTheLinkToTheSnapshotsOfVolumesWhereTheTargetKnowsIt() {
        var link = Map.of("volatile.attached_volumes", "{}");
        var toLxd =
                new KeyTranslation(
                        Map.of("instance", link.keySet()), "devlxd", FirmwareKeys.BOOT_MODE);

        assertThat(toLxd.apply("instance", link)).isEqualTo(link);
        assertThat(TO_INCUS.apply("instance", link)).isEmpty();
    }

    @Test
    void keepsTheSlotsAndAPendingFirmwareResetWhereTheTargetKnowsThem() {
        var machine =
                Map.of(
                        "volatile.bus.mode", "persistent",
                        "volatile.eth0.bus", "7",
                        "volatile.apply_nvram", "true");
        var listed = Set.of("volatile.bus.mode", "volatile.<name>.bus", "volatile.apply_nvram");
        var toLxd =
                new KeyTranslation(Map.of("instance", listed), "devlxd", FirmwareKeys.BOOT_MODE);

        assertThat(toLxd.apply("instance", machine)).isEqualTo(machine);
        assertThat(TO_INCUS.apply("instance", machine)).isEmpty();
    }

    private byte[] upload(String index, KeyTranslation keys) throws Exception {
        var folder = Files.createDirectories(directory.resolve("backup"));
        Files.writeString(folder.resolve("index.yaml"), index);
        Files.writeString(folder.resolve("data"), "kept");
        var tar =
                new ProcessBuilder("tar", "-czf", "web.tar.gz", "backup/index.yaml", "backup/data");
        Subprocess.start(tar.directory(directory.toFile())).await();
        var upload = new ByteArrayOutputStream();
        new ArchiveRewrite(ConfigRewrite.NONE.withKeys(keys), InstanceOverrides.NONE, Instant.EPOCH)
                .writer(new ArchiveSource.Local(directory.resolve("web.tar.gz")), _ -> {})
                .writeTo(upload);
        return upload.toByteArray();
    }

    private static Map<String, String> files(byte[] archive) throws IOException {
        var files = new HashMap<String, String>();
        var tar = new TarReader(new GZIPInputStream(new ByteArrayInputStream(archive)));
        for (var entry = tar.next(); entry.isPresent(); entry = tar.next()) {
            files.put(entry.get().name(), TarEditor.text(tar, entry.get()));
        }
        return files;
    }

    private static YamlNode document(Map<String, String> files, String name) {
        return YamlReader.read(files.getOrDefault(name, ""));
    }
}
