package dev.pileus.runtime.storage.ceph;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.domain.storage.VolumeName;
import java.util.List;
import org.junit.jupiter.api.Test;

class ImageNamesTest {
    private final ImageNames names = new ImageNames("ext4");

    @Test
    void namesImagesAsIncusDoes() {
        assertThat(names.image(VolumeName.container("shop_web"))).isEqualTo("container_shop_web");
        assertThat(names.image(VolumeName.custom("default", "v1"))).isEqualTo("custom_default_v1");
        assertThat(names.image(new VolumeName(VolumeName.Kind.IMAGE, "abc")))
                .isEqualTo("image_abc_ext4");
        assertThat(ImageNames.snapshot("snap0")).isEqualTo("snapshot_snap0");
    }

    @Test
    void encodesWhatRbdWouldMisread() {
        var volume = VolumeName.custom("p", "a@b%41+é");

        assertThat(names.image(volume)).isEqualTo("custom_p_a%40b%2541+%C3%A9");
        assertThat(ImageNames.volume(names.image(volume))).contains(volume);
    }

    @Test
    void ignoresImagesAndSnapshotsThatAreNoVolumes() {
        assertThat(
                        List.of(
                                "incus_pool",
                                "database",
                                "container_",
                                "container_50%",
                                ImageNames.VIEW + "1"))
                .allMatch(image -> ImageNames.volume(image).isEmpty());
        assertThat(ImageNames.snapshotName(ImageNames.READONLY)).isEmpty();
    }

    @Test
    void takesNoVolumeOfAUserForDisposable() {
        assertThat(
                        List.of(
                                "container_c1",
                                "custom_default_v",
                                "container_.moving.3",
                                "container_.restored.3",
                                "image_of_my_server",
                                "database"))
                .noneMatch(ImageNames::isDisposable);
        assertThat(
                        List.of(
                                "image_" + "0a".repeat(32) + "_xfs",
                                "image_.incoming.3_ext4",
                                "custom_.incoming.3"))
                .allMatch(ImageNames::isDisposable);
    }
}
