package dev.pileus.api;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The keys and texts are those of Incus 7, which unpacks an image before it receives an instance.
class OperationProgressTest {
    private static final String UNPACKED =
            """
            "create_instance_from_image_unpack_progress":"Unpacking image: 100% (2.01MB/s)",
            "progress":{"percent":"100","speed":"2010000","stage":"create_instance_from_image_unpack"}
            """;

    @Test
    void readsTheNumbersOfTheCurrentStage() {
        var operation =
                withMetadata(UNPACKED + ",\"download_progress\":\"rootfs: 99% (9.00MB/s)\"");

        assertThat(operation.progress()).isEqualTo("Unpacking image: 100% (2.01MB/s)");
        assertThat(operation.share()).hasValue(1);
        assertThat(operation.bytesPerSecond()).hasValue(2_010_000);
    }

    @Test
    void doesNotCallATransferCompleteBecauseItsImageIsUnpacked() {
        var operation = withMetadata(UNPACKED + ",\"fs_progress\":\"web: 3.10MB (1.02MB/s)\"");

        assertThat(operation.progress()).isEqualTo("web: 3.10MB (1.02MB/s)");
        assertThat(operation.share()).isEmpty();
        assertThat(operation.bytesPerSecond()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "download, create_instance_from_image_unpack",
        "create_image_from_file, copy_image",
        "fs, block",
        "block, live_migrate_instance"
    })
    void showsTheLaterStageInEitherOrderOfTheKeys(String earlier, String later) {
        var ended = "\"%s_progress\":\"ended\"".formatted(earlier);
        var current = "\"%s_progress\":\"current\"".formatted(later);

        assertThat(withMetadata(ended + "," + current).progress()).isEqualTo("current");
        assertThat(withMetadata(current + "," + ended).progress()).isEqualTo("current");
    }

    @Test
    void skipsATextThatWasCleared() {
        assertThat(withMetadata("\"container_progress\":\"\",\"fs_progress\":\"web\"").progress())
                .isEqualTo("web");
    }

    private static Operation withMetadata(String fields) {
        return Json.mapper().readValue("{\"metadata\":{" + fields + "}}", Operation.class);
    }
}
