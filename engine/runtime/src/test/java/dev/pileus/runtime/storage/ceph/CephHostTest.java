package dev.pileus.runtime.storage.ceph;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.ApiException;
import dev.pileus.runtime.storage.StorageTool;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CephHostTest {
    @ParameterizedTest
    @CsvSource({
        "mount error: no mds server is up or the cluster is laggy, 503",
        "mount error 110 = Connection timed out, 503",
        "ceph-fuse[7]: probably no MDS server is up?, 503",
        "mount error 13 = Permission denied, 500"
    })
    void tellsAnOutageFromOtherFailuresOfAMount(String error, int status) {
        assertThatThrownBy(() ->
                        CephHost.DEFAULT.run(
                                new StorageTool("sh", "dash"),
                                "-c",
                                "echo \"$0\" >&2; exit 32",
                                error))
                .isInstanceOfSatisfying(
                        ApiException.class, e -> assertThat(e.status()).isEqualTo(status))
                .hasMessageContaining(error);
    }
}
