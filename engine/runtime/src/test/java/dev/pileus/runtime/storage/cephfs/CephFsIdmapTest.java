package dev.pileus.runtime.storage.cephfs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.runtime.FakeHost;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CephFsIdmapTest {
    private final FakeHost host;

    CephFsIdmapTest(@TempDir Path root) {
        host = new FakeHost(root).file("sys/module/ceph/refcnt", "1");
    }

    @Test
    void namesWhatIsTooOld() {
        assertThat(obstacle("6.1.0-28", "16.2.15", false)).contains("Linux 6.1.0", "Ceph 16.2.15");
        assertThat(obstacle("6.12.48", "18.2.0", false))
                .contains("Ceph 18.2.0")
                .doesNotContain("Linux");
        assertThat(obstacle("6.12.48", "18.2.7", false)).isEmpty();
    }

    @Test
    void readingNeedsNoNewServer() {
        assertThat(obstacle("6.12.48", "16.2.15", true)).isEmpty();
    }

    @Test
    void honoursABackportAndItsOverride() {
        host.file("sys/module/ceph/parameters/enable_unsafe_idmap", "Y");
        assertThat(obstacle("5.14.0", "16.2.15", false)).isEmpty();
    }

    private String obstacle(String linux, String ceph, boolean readOnly) {
        host.file("proc/sys/kernel/osrelease", linux);
        return new CephFsIdmap(host.files(), () -> List.of("ceph version " + ceph))
                .obstacle(readOnly)
                .orElse("");
    }
}
