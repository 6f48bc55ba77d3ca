package dev.pileus.model.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.cluster.ClusterImage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestoreNamesTest {
    private static final BackupItem DATA =
            new BackupItem(
                    BackupItem.Kind.VOLUME,
                    "shop",
                    "data",
                    "local",
                    "m1",
                    "",
                    "archive.tar.gz",
                    1,
                    "ab".repeat(32),
                    true,
                    null,
                    null);

    @ParameterizedTest
    @CsvSource({
        "data?project=shop&target=m1, true",
        "data?project=shop, true",
        "data?project=shop&target=m2, false",
        "data?project=shop2, false",
        "data?target=m1, false",
        "data2?project=shop, false"
    })
    void aVolumeTakesItsNameOnlyInItsProjectAndOnItsMember(String volume, boolean taken) {
        assertThat(
                        RestoreNames.isVolume(
                                "/1.0/storage-pools/local/volumes/custom/" + volume, "data", DATA))
                .isEqualTo(taken);
    }

    @Test
    void keepsAFreeName() {
        assertThat(RestoreNames.propose(DATA, ClusterImage.nothing())).isEqualTo("data");
    }
}
