package dev.pileus.runtime.lxc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.ApiException;
import dev.pileus.domain.instances.ContainerSpec;
import dev.pileus.domain.profiles.IdMapping;
import dev.pileus.runtime.FakeHost;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SubordinateIdsTest {
    private static final String ALL_IDS = "0 0 4294967295";

    @TempDir private Path root;

    /// Lines are separated by blanks.
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the file is empty,                     '',                                                    1000000-1000999999",
        "the package of Incus was there,        root:1000000:1000000000,                               1000000-1000999999",
        "the package of LXD was there,          _lxd:100000:10000001 root:100000:10000001,             100000-10100000",
        "both packages were there,              root:100000:10000001 root:1000000:1000000000,          1000000-1000999999",
        "root has a small range,                alice:100000:65536 root:165536:65536,                  165536-231071",
        "root is written as a number,           0:200000:65536,                                        200000-265535",
        "root has single ids only,              root:1000:1 root:303:1,                                1000000-1000999999",
        "others have ranges below,              alice:100000:65536 bob:165536:65536,                   1000000-1000999999",
        "others have ranges in between,         alice:1000000:65536 bob:1065536:65536,                 1131072-1001131071",
        "another has all of the usual ones,     incus:1000000:1000000000,                              1001000000-2000999999",
        "another has nearly all,                x:100000:2147383648,                                   fails",
        "another has all above a million,       x:1000000:4290000000,                                  65536-999999",
        "there are comments and odd lines,      #root:1:65536 root root:x:y root:-1:9 root:7:99999999999, 1000000-1000999999",
    })
    void chooses(String host, String subuid, String chosen) {
        var files = host(subuid.replace(' ', '\n'), ALL_IDS);
        if (chosen.equals("fails")) {
            assertThatThrownBy(() -> SubordinateIds.of(files.files()))
                    .isInstanceOf(ApiException.class)
                    .hasMessageContaining("/etc/subuid");
        } else {
            assertThat(SubordinateIds.of(files.files()).users()).hasToString(chosen);
        }
    }

    @Test
    void goesWithoutFiles() {
        var host =
                new FakeHost(root)
                        .file("proc/self/uid_map", ALL_IDS)
                        .file("proc/self/gid_map", ALL_IDS);
        var ids = SubordinateIds.of(host.files());
        assertThat(ids.config(List.of()))
                .containsExactly(
                        "lxc.idmap = u 0 1000000 1000000000", "lxc.idmap = g 0 1000000 1000000000");
        assertThat(ids.origin()).contains("not registered", "root:1000000:1000000000");
    }

    @Test
    void choosesUsersAndGroupsByTheirOwnFiles() {
        var host = host("root:100000:65536", ALL_IDS).file("etc/subgid", "root:300000:70000");
        assertThat(SubordinateIds.of(host.files()).config(List.of()))
                .containsExactly("lxc.idmap = u 0 100000 65536", "lxc.idmap = g 0 300000 70000");
    }

    /// The package of Incus registers the same range everywhere, also in containers, which have
    /// fewer ids.
    @ParameterizedTest
    @CsvSource({
        "0 1000000 1000000000, 1000000-999999999",
        "0 1000000 200000, 65536-199999",
    })
    void hasOnlyIdsThatExistWhereTheDaemonRuns(String map, String chosen) {
        var host = host("root:1000000:1000000000", map);
        assertThat(SubordinateIds.of(host.files()).users()).hasToString(chosen);
    }

    @Test
    void saysThatAContainerIsTooSmallForOthers() {
        var host = host("root:1000000:1000000000", "0 1000000 65536");
        assertThatThrownBy(() -> SubordinateIds.of(host.files()))
                .hasMessageContaining("65536 ids")
                .hasMessageContaining("security.privileged=true");
    }

    @Test
    void isolatedContainersHaveIdsOfTheirOwn() {
        var host =
                host("root:1000000:300000", ALL_IDS)
                        .file("proc/2/uid_map", "0 1000000 300000")
                        .file("proc/3/uid_map", "0 1065536 65536")
                        .file("proc/4/uid_map", "0 1131072 1000\n1000 1132072 100");
        var ids = SubordinateIds.of(host.files());
        assertThat(isolated(ids, host, 0, 0)).isEqualTo("lxc.idmap = u 0 1132172 65536");
        assertThat(isolated(ids, host, 0, 100_000)).isEqualTo("lxc.idmap = u 0 1132172 100000");
        assertThat(isolated(ids, host, 1_200_000, 50)).isEqualTo("lxc.idmap = u 0 1200000 50");
        assertThatThrownBy(() -> isolated(ids, host, 5, 0)).isInstanceOf(ApiException.class);
    }

    @Test
    void isolatedContainersTakeWhatBelongsToNobodyWhereRootHasTooFew() {
        var host =
                host("root:100000:65536\nann:1000000:65536", "0 0 2000000")
                        .file("proc/2/uid_map", "0 1065536 65536");
        var ids = SubordinateIds.of(host.files());
        assertThat(isolated(ids, host, 0, 0)).isEqualTo("lxc.idmap = u 0 1131072 65536");
        assertThatThrownBy(() -> isolated(ids, host, 0, 900_000))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining("900000 ids")
                .hasMessageContaining("/etc/subuid");
    }

    /// If `/etc/subuid` has no entry for root, the shared range is the widest unassigned range.
    @Test
    void refusesIsolatedContainersWhenOnlyTheSharedIdsAreLeft() {
        var host = host("", "0 1000000 200000");
        var ids = SubordinateIds.of(host.files());
        assertThat(ids.users()).hasToString("65536-199999");
        assertThat(isolated(ids, host, 0, 0)).isEqualTo("lxc.idmap = u 0 131072 65536");
        assertThatThrownBy(() -> isolated(ids, host, 0, 100_000))
                .hasMessageContaining("100000 ids");

        host.file("proc/2/uid_map", "0 131072 65536");
        assertThatThrownBy(() -> isolated(ids, host, 0, 0))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining("65536 ids");
    }

    @Test
    void cutsPassedIdsOutOfTheRange() {
        var ids = SubordinateIds.of(host("root:100000:65536", "0 0 2000000").files());
        var raw = IdMapping.parse("uid 7 70000\nuid 1000 0\ngid 50-51 10-11\ngid 60 12");
        assertThat(ids.config(raw))
                .map(line -> line.replace("lxc.idmap = ", ""))
                .containsExactly(
                        "u 0 1000 1",
                        "u 1 100001 65535",
                        "u 70000 7 1",
                        "g 0 100000 10",
                        "g 10 50 2",
                        "g 12 60 1",
                        "g 13 100013 65523");
        assertThat(ids.root(raw)).isEqualTo(1000);
        assertThatThrownBy(() -> ids.config(IdMapping.parse("uid 100005 6")))
                .hasMessageContaining("own range 100000-165535");
    }

    @Test
    void aSharedRangeInPiecesLeavesRoomForIsolatedContainers() {
        var host =
                host("root:1000000:1000000", "0 0 2000000")
                        .file("proc/2/uid_map", "0 1000000 1000\n1000 1000 1\n1001 1001001 998999");
        assertThat(isolated(SubordinateIds.of(host.files()), host, 0, 0))
                .isEqualTo("lxc.idmap = u 0 1065536 65536");
    }

    private static String isolated(SubordinateIds ids, FakeHost host, long first, long count) {
        return ids.isolated(new ContainerSpec.Ids(true, first, count), host.files())
                .config(List.of())
                .getFirst();
    }

    private FakeHost host(String owners, String map) {
        return new FakeHost(root)
                .file("etc/subuid", owners)
                .file("etc/subgid", owners)
                .file("proc/self/uid_map", map)
                .file("proc/self/gid_map", map);
    }
}
