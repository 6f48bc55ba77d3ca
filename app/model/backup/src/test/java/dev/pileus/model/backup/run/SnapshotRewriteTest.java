package dev.pileus.model.backup.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.base.tar.TarReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SnapshotRewriteTest {
    private static final String OURS = "pileus-backup-0123456789ab";
    private static final String FOREIGN = "pileus-backup-ffffffffffff";
    private static final String INDEX =
            """
            type: virtual-machine
            snapshots: [pileus-backup-mine, %2$s, %1$s]
            config:
              container:
                config: {user.pileus.pause.v1: mark, volatile.last_state.idmap: later}
              snapshots:
              - name: pileus-backup-mine
              - name: %2$s
              - {name: %1$s, config: {volatile.last_state.idmap: then}}
              volume_snapshots:
              - name: vm/%1$s
            """
                    .formatted(OURS, FOREIGN);

    private static final String SNAPSHOTS = "backup/virtual-machine-snapshots/";

    @Test
    void putsTheSnapshotOfAVirtualMachineInPlaceOfItsDisk() throws IOException {
        var files = rewrite(OURS, export());

        assertThat(files)
                .containsOnlyKeys(
                        "backup/index.yaml",
                        SNAPSHOTS + "pileus-backup-mine.img",
                        "backup/virtual-machine/qemu.nvram",
                        "backup/virtual-machine.img",
                        "backup/virtual-machine/backup.yaml")
                .containsEntry("backup/virtual-machine.img", "then");
        for (var name : new String[] {"backup/index.yaml", "backup/virtual-machine/backup.yaml"}) {
            assertThat(files.get(name))
                    .contains("pileus-backup-mine", "idmap: then")
                    .doesNotContain(OURS, FOREIGN, "user.pileus.pause", "later");
        }
    }

    @Test
    void keepsTheLiveFilesWithoutASnapshotOfItsOwn() throws IOException {
        var files = rewrite("", export());

        assertThat(files).containsEntry("backup/virtual-machine.img", "live");
        assertThat(files.toString()).doesNotContain(OURS, FOREIGN, "stale");
    }

    @Test
    void refusesAnExportWithoutTheWholeSnapshot() throws IOException {
        var endsInTheSnapshot =
                tar("backup/index.yaml", INDEX, SNAPSHOTS + OURS + "/qemu.nvram", "");
        var cutOff = Arrays.copyOf(export(), 4096);

        assertThatThrownBy(() -> rewrite(OURS, endsInTheSnapshot)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> rewrite(OURS, cutOff)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> rewrite("pileus-backup-000000000000", export()))
                .isInstanceOf(IOException.class);
    }

    @Test
    void tellsAnIndexThatCannotBeRewrittenFromABrokenExport() throws IOException {
        for (var index : new String[] {"#".repeat(9 << 20), "a: [", "type: container"}) {
            var export = tar("backup/index.yaml", index);

            assertThatThrownBy(() -> rewrite(OURS, export))
                    .isInstanceOf(SnapshotRewrite.UnreadableIndex.class);
        }
    }

    @Test
    void searchesForAttributesOnlyWhileASnapshotMayLackThem() {
        var acl = Map.of("security.NTACL", "x");
        var lost = new LostAttributes(true);
        lost.noteLive("a", Map.of("security.NTACL", "x", "user.note", "y"));
        assertThat(lost.abandon()).isTrue();
        assertThat(lost.abandon()).isFalse();
        assertThat(lost.isAbandoned()).isTrue();
        assertThat(lost.ofSnapshot("a", Map.of())).isEqualTo(acl);

        var kept = new LostAttributes(true);
        assertThat(kept.ofSnapshot("a", acl)).isEmpty();
        assertThat(kept.isSearching()).isFalse();
    }

    private static byte[] export() throws IOException {
        return tar(
                "backup/index.yaml",
                INDEX,
                SNAPSHOTS + "pileus-backup-mine.img",
                "old",
                SNAPSHOTS + FOREIGN + ".img",
                "other",
                SNAPSHOTS + OURS + "/backup.yaml",
                "stale",
                SNAPSHOTS + OURS + "/qemu.nvram",
                "then",
                SNAPSHOTS + OURS + ".img",
                "then",
                "backup/virtual-machine/backup.yaml",
                "stale",
                "backup/virtual-machine.img",
                "live");
    }

    private static byte[] tar(String... namesAndTexts) throws IOException {
        var bytes = new ByteArrayOutputStream();
        for (int i = 0; i < namesAndTexts.length; i += 2) {
            var content = namesAndTexts[i + 1].getBytes(StandardCharsets.UTF_8);
            var header =
                    ByteBuffer.allocate(512)
                            .put(0, namesAndTexts[i].getBytes(StandardCharsets.UTF_8))
                            .put(
                                    124,
                                    "%011o"
                                            .formatted(content.length)
                                            .getBytes(StandardCharsets.UTF_8));
            int sum = 8 * ' ' + IntStream.range(0, 512).map(header::get).sum();
            header.put(148, "%06o".formatted(sum).getBytes(StandardCharsets.UTF_8));
            bytes.write(header.array());
            bytes.write(Arrays.copyOf(content, Math.ceilDiv(content.length, 512) * 512));
        }
        bytes.write(new byte[1024]);
        return bytes.toByteArray();
    }

    private static Map<String, String> rewrite(String moment, byte[] export) throws IOException {
        var archive = new ByteArrayOutputStream();
        new SnapshotRewrite(moment, new LostAttributes(false))
                .copy(new ByteArrayInputStream(export), archive);
        var files = new LinkedHashMap<String, String>();
        try (var tar = new TarReader(new ByteArrayInputStream(archive.toByteArray()))) {
            for (var entry = tar.next(); entry.isPresent(); entry = tar.next()) {
                var text = new String(tar.readAllBytes(), StandardCharsets.UTF_8);
                assertThat(files.put(entry.get().name(), text)).isNull();
            }
        }
        return files;
    }
}
