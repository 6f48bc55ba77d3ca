package dev.pileus.model.definitions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Image;
import dev.pileus.api.Json;
import java.util.List;
import org.junit.jupiter.api.Test;

class ImageImportTest {
    private final Image named = image("aa11", "f42");
    private final Image similar = image("f42b", "web");
    private final Image other = image("f4ff", "db");

    @Test
    void anExactNameCountsBeforeTheBeginningOfAFingerprint() {
        var images = List.of(similar, other, named);
        assertThat(ImageImport.meant(images, "f42")).contains(named);
        assertThat(ImageImport.meant(images, "f42b")).contains(similar);
    }

    @Test
    void whatCouldBeSeveralIsNone() {
        assertThat(ImageImport.meant(List.of(similar, other, named), "f4")).isEmpty();
    }

    private static Image image(String fingerprint, String alias) {
        return Json.mapper()
                .readValue(
                        """
                        {"fingerprint": "%s", "aliases": [{"name": "%s"}]}
                        """
                                .formatted(fingerprint, alias),
                        Image.class);
    }
}
