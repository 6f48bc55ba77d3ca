package dev.pileus.domain.backups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.ApiException;
import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.yaml.YamlReader;
import dev.pileus.domain.backups.Archives.ArchiveContents;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArchivedInstanceTest {
    private static final Instant NOW = Instant.parse("2026-06-01T00:00:00Z");
    private static final String INDEX =
            """
            name: web
            backend: zfs
            pool: tank
            snapshots: [old]
            optimized: false
            type: container
            config:
              container:
                architecture: x86_64
                stateful: true
                profiles: [default]
                config:
                  raw.apparmor: x
                  user.code: 007
                  volatile.eth0.hwaddr: 10:66:6a:00:00:01
                  volatile.eth0.host_name: veth1
                  volatile.last_state.power: RUNNING
                  volatile.last_state.idmap: '[{"Isuid":true,"Isgid":false,"Hostid":3000000000,"Nsid":0,"Maprange":65536}]'
                devices:
                  card: {type: gpu, id: "0"}
                expanded_devices:
                  root: {type: disk, path: /, pool: tank}
                  eth0: {type: nic, network: br0}
              snapshots:
              - name: old
                created_at: 2026-01-01T09:00:00+09:00
                expires_at: 2026-02-01T00:00:00Z
                config: {raw.apparmor: x}
                devices:
                  card: {type: gpu}
            """;

    @Test
    void keepsTheIdentityAndDropsTheStateOfTheFormerHost() {
        var found = read(INDEX, "", "");

        assertThat(found.instance().own().config())
                .isEqualTo(
                        Map.of(
                                "raw.apparmor",
                                "x",
                                "user.code",
                                "007",
                                "volatile.eth0.hwaddr",
                                "10:66:6a:00:00:01"));
        assertThat(found.instance().own().stateful()).isFalse();
        assertThat(found.instance().formerPool()).isEqualTo("tank");
    }

    @Test
    void givesEachDirectoryItsOwnIdMap() {
        var directories = read(INDEX, "", "").directories();
        var shifted = (int) 3_000_000_005L;

        assertThat(directories)
                .map(ArchivedFiles::directory)
                .containsExactly("backup/snapshots/old", "backup/container");
        assertThat(directories).map(files -> files.ids().user(shifted)).containsExactly(shifted, 5);
        assertThat(directories.getLast().ids().group(shifted)).isEqualTo(shifted);
    }

    @Test
    void keepsASnapshotThatHasExpiredSince() {
        var snapshot = read(INDEX, "", "").instance().snapshots().getFirst();

        assertThat(snapshot.createdAt()).isEqualTo("2026-01-01T00:00:00Z");
        assertThat(snapshot.expiresAt()).isEqualTo(InstanceSnapshot.NEVER);
    }

    @Test
    void overridesReachInheritedDevicesAndRemoveFromSnapshots() {
        var instance =
                read(
                                INDEX,
                                "raw.apparmor= user.a=b=c",
                                "card,type=none eth0,network=br1 root,pool=fast")
                        .instance();

        assertThat(instance.own().config())
                .containsEntry("user.a", "b=c")
                .doesNotContainKey("raw.apparmor");
        assertThat(instance.own().devices())
                .containsEntry("card", Map.of("type", "none"))
                .containsEntry("eth0", Map.of("type", "nic", "network", "br1"));
        assertThat(instance.pool()).isEqualTo("fast");
        var snapshot = instance.snapshots().getFirst().content();
        assertThat(snapshot.config()).isEmpty();
        assertThat(snapshot.devices()).isEqualTo(Map.of("card", Map.of("type", "none")));
    }

    @Test
    void refusesAnOverrideThatWasSplitAtASpace() {
        assertThatThrownBy(() -> read(INDEX, "user.a=two words", ""))
                .hasMessageContaining("\"words\"");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    optimized: false | optimized: true | without --optimized-storage
                    type: container | type: virtual-machine | virtual machine
                    type: container | type: custom | storage volume import
                    [old] | [old, old] | twice
                    [old] | [old, lost] | no files in "backup/snapshots/lost"
                    - name: old | - name: other | no configuration of the snapshot "old"
                    3000000000 | -1 | invalid ID map
                    3000000000 | "many" | invalid ID map
                    2026-02-01T00:00:00Z | soon | invalid time
                    """)
    void refusesWhatItCannotImportWhole(String before, String after, String complaint) {
        assertThatThrownBy(() -> read(INDEX.replace(before, after), "", ""))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining(complaint);
    }

    @Test
    void refusesAnImpossibleScheduleOnlyAsAnOverride() {
        assertThatThrownBy(() -> read(INDEX, "snapshots.schedule=0\t0\t31\t2\t*", ""))
                .hasMessageContaining("never has");
        var archived = INDEX.replace("user.code: 007", "snapshots.schedule: 0 0 31 2 *");
        assertThat(read(archived, "user.a=b", "").instance().own().config())
                .containsKey("snapshots.schedule");
    }

    @Test
    void refusesARootSizeWithoutAUnitOnlyAsAnOverride() {
        assertThatThrownBy(() -> read(INDEX, "", "root,size=64"))
                .hasMessageContaining("give a unit");
        var archived = INDEX.replace("pool: tank}", "pool: tank, size: 64}");
        assertThat(read(archived, "", "root,pool=fast").instance().pool()).isEqualTo("fast");
    }

    @Test
    void readsTheSecondFormatOfLxdAndRefusesALaterOne() {
        var second = INDEX.replace("  container:\n", "  version: 2\n  instance:\n");

        assertThat(read(second, "", "").instance()).isEqualTo(read(INDEX, "", "").instance());
        assertThatThrownBy(() -> read(second.replace("version: 2", "version: 3"), "", ""))
                .hasMessageContaining("version 3 of LXD's format");
    }

    private static ArchivedInstance read(String index, String config, String devices) {
        var contents =
                new ArchiveContents(
                        YamlReader.read(index),
                        Optional.empty(),
                        Set.of("backup/container", "backup/snapshots/old"));
        return ArchivedInstance.read(
                ArchiveIndex.of(contents, ArchiveKind.INSTANCE),
                ImportOptions.parse("", "", "", config, devices),
                NOW);
    }
}
