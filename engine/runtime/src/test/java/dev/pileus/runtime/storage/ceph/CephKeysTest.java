package dev.pileus.runtime.storage.ceph;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CephKeysTest {
    @Test
    void takesTheOsdPoolFromTheSourceOrTheName() {
        assertThat(CephKeys.complete("remote", Map.of("source", "disks")))
                .containsEntry(CephKeys.OSD_POOL, "disks");
        assertThat(CephKeys.complete("remote", Map.of("source", "")))
                .containsEntry(CephKeys.OSD_POOL, "remote");
        assertThatThrownBy(() ->
                        CephKeys.complete("remote", Map.of("source", "a", CephKeys.OSD_POOL, "b")))
                .hasMessageContaining("must not differ");
        assertThatThrownBy(() -> CephKeys.complete("--all", Map.of()))
                .hasMessageContaining("cannot be the name of an OSD pool");
    }

    @Test
    void aCopyOfAPoolsKeysIsAnotherPool() {
        var original = CephKeys.complete("remote", Map.of());

        assertThat(new CephKeys(CephKeys.complete("copy", original)).id())
                .isNotEqualTo(new CephKeys(original).id());
    }

    @Test
    void refusesValuesThatAProgramWouldTakeForOptionsOrPaths() {
        for (var key :
                List.of(
                        "source",
                        "ceph.cluster_name",
                        "ceph.user.name",
                        "ceph.osd.pg_num",
                        "ceph.rbd.features")) {
            var rule = CephKeys.OPTIONS.rule(key).orElseThrow();
            assertThat(List.of("--force", "../x", "a b"))
                    .as(key)
                    .allMatch(value -> rule.complaint(value).isPresent());
        }
    }

    @Test
    void keepsLayeringAmongTheFeatures() {
        var keys =
                new CephKeys(
                        Map.of(
                                "ceph.rbd.features",
                                "exclusive-lock, object-map",
                                "ceph.osd.data_pool_name",
                                "ec"));

        assertThat(keys.imageOptions())
                .containsExactly(
                        "--image-feature=layering",
                        "--image-feature=exclusive-lock",
                        "--image-feature=object-map",
                        "--data-pool=ec");
    }
}
