package dev.pileus.domain.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

class PoolOptionsTest {
    private static final Map<String, String> LOOP = Map.of("size", "5GiB", "zfs.pool_name", "tank");

    @Test
    void aLoopFileOnlyGrows() {
        assertThatNoException()
                .isThrownBy(() ->
                        PoolOptions.checkMemberChange(
                                LOOP, Map.of("size", "6GiB", "zfs.pool_name", "tank")));
        assertThatThrownBy(() ->
                        PoolOptions.checkMemberChange(
                                LOOP, Map.of("size", "4GiB", "zfs.pool_name", "tank")))
                .hasMessageContaining("cannot be shrunk");
        assertThatThrownBy(() -> PoolOptions.checkMemberChange(Map.of(), Map.of("size", "4GiB")))
                .hasMessageContaining("loop file");
    }

    @Test
    void keysThatLocateTheDataStay() {
        assertThatThrownBy(() -> PoolOptions.checkMemberChange(LOOP, Map.of("size", "5GiB")))
                .hasMessageContaining("zfs.pool_name");
        assertThatThrownBy(() ->
                        PoolOptions.checkGlobalChange(
                                Map.of("ceph.osd.pool_name", "a"),
                                Map.of("ceph.osd.pool_name", "b")))
                .hasMessageContaining("ceph.osd.pool_name");
        assertThatNoException()
                .isThrownBy(() ->
                        PoolOptions.checkGlobalChange(
                                Map.of("user.a", "b"),
                                Map.of("volume.size", "1GiB", "btrfs.mount_options", "noatime")));
    }

    @Test
    void aRepeatedRequestKeepsWhatTheServerHasChosen() {
        var stored = Map.of("volatile.pool.id", "7", "ceph.osd.pool_name", "a", "user.old", "x");

        assertThat(PoolOptions.withChosenKeys(stored, Map.of("user.new", "y")))
                .isEqualTo(
                        Map.of(
                                "volatile.pool.id",
                                "7",
                                "ceph.osd.pool_name",
                                "a",
                                "user.new",
                                "y"));
        assertThat(PoolOptions.withChosenKeys(stored, Map.of("volatile.pool.id", "7")))
                .containsOnlyKeys("volatile.pool.id");
    }
}
