package dev.pileus.model.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.pileus.model.archives.IdMap;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExportTreeTest {
    private static final String FILES =
            """
            echo one > a; ln a b; echo one > c; ln -s a link; mkfifo pipe
            echo start > holes; truncate -s 1M holes; echo end >> holes; truncate -s 2M holes
            echo disk > ../../volume.img; echo 1 > ../backup.yaml
            """;

    @TempDir private Path scratch;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    echo two > c                   |                  | rootfs/c (content)
                    truncate -s +1 c               |                  | rootfs/c (content)
                    rm b; cp a b                   |                  | rootfs/b (hard links)
                    ln -f c b                      |                  | rootfs/c (hard links)
                    ln -sf c link                  |                  | rootfs/link (content)
                    rm pipe; touch pipe            |                  | rootfs/pipe (content
                    chmod u+s c                    |                  | rootfs/c (mode)
                    rm c                           |                  | rootfs/c (missing)
                    mkdir d                        |                  | rootfs/d (added)
                    echo DISK > ../../volume.img   |                  | volume.img (content)
                    touch backup.yaml              |                  | rootfs/backup.yaml (added)
                    true                           | --owner=:3000000 | rootfs/a (owner)
                    true                           | --mtime=@5       | rootfs/a (modification time)
                    true | --pax-option=SCHILY.xattr.security.NTACL:=x | rootfs/a (ACLs or extended
                    """)
    void namesADifference(String change, String options, String said) throws IOException {
        assertThat(differences(tree("", ""), tree(change, options == null ? "" : options)))
                .contains(said);
    }

    @Test
    void ignoresHolesOrderPaddingAndTheServersOwnFiles() throws IOException {
        var repacked =
                "mv a z; mv b a; mv z b; truncate -s 4M ../../volume.img; echo 2 > ../backup.yaml";
        assertThat(differences(tree("", "--sort=name"), tree(repacked, "--sparse"))).isEmpty();
    }

    @Test
    void comparesOwnersAsTheContainerSeesThem() throws IOException {
        var map =
                IdMap.of(
                        Map.of(
                                "volatile.last_state.idmap",
                                """
                                [{"Isuid":true,"Isgid":true,"Hostid":3000000,"Nsid":0,"Maprange":9}]\
                                """));
        var plain = "--owner=:7 --group=:0";
        var shifted = tree("", "--owner=:3000007 --group=:3000000", map);
        assertThat(differences(tree("", plain), shifted)).isEmpty();
        assertThat(differences(tree("", plain, map), shifted)).contains("(owner)");
    }

    @Test
    void digestsThePresentFilesOnly() throws IOException {
        var digest = tree("", "").digest();
        assertThat(tree(snapshot("s1", "one"), "").digest()).isEqualTo(digest);
        for (var change : List.of("echo two > c", "chmod u+s c", "rm c", "mkdir d")) {
            assertThat(tree(change, "").digest()).as(change).isNotEqualTo(digest);
        }
    }

    @Test
    void comparesTheSnapshotsThatBothHave() throws IOException {
        var sent = tree(snapshot("expired", "one") + snapshot("s1", "one"), "");
        var arrived = tree(snapshot("s1", "two") + snapshot("scheduled", "one"), "");
        assertThat(differences(sent.withSnapshotsOf(arrived), arrived.withSnapshotsOf(sent)))
                .isEqualTo("snapshots/s1/rootfs/a (content)");
    }

    private static String snapshot(String name, String content) {
        return "mkdir -p %1$s; echo %2$s > %1$s/a;"
                .formatted("../../snapshots/" + name + "/rootfs", content);
    }

    @Test
    void refusesATruncatedOrEmptyExport() throws IOException {
        var whole = SampleArchive.of(scratch, FILES, "");
        var empty = SampleArchive.of(scratch, "", "--exclude=rootfs");
        for (var bytes : List.of(Arrays.copyOf(whole, whole.length - 4), empty)) {
            assertThatIOException()
                    .isThrownBy(() ->
                            ExportTree.ofArchive(new ByteArrayInputStream(bytes), _ -> IdMap.NONE));
        }
    }

    private ExportTree tree(String change, String options) throws IOException {
        return tree(change, options, IdMap.NONE);
    }

    private ExportTree tree(String change, String options, IdMap map) throws IOException {
        var bytes = SampleArchive.of(scratch, FILES + change, options);
        return ExportTree.ofArchive(new ByteArrayInputStream(bytes), _ -> map);
    }

    private static String differences(ExportTree one, ExportTree other) {
        return SampleTransfer.text(
                one.differences(other).map(said -> new Remark(Tone.DANGER, said)).stream()
                        .toList());
    }
}
