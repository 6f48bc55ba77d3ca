package dev.pileus.runtime.images;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.pileus.api.ApiException;
import dev.pileus.testkit.Slow;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Map;

@Slow
class ImageFuzzTest {
    @FuzzTest
    void archivesAreReadOrRefused(byte[] input) throws IOException {
        var file = Files.createTempFile("image", ".tar");
        try {
            Files.write(file, input);
            var content = TarCheck.here(file, Compression.NONE);
            assertThat(content.top()).noneMatch(name -> name.contains("/") || name.equals(".."));
        } catch (ApiException refusal) {
            assertThat(refusal.status()).isEqualTo(400);
        } finally {
            Files.delete(file);
        }
    }

    @FuzzTest
    void manifestsAreReadOrRefused(byte[] input) {
        try {
            assertThat(Manifests.parse(input).architecture()).isNotEmpty();
        } catch (ApiException refusal) {
            assertThat(refusal.status()).isEqualTo(400);
        }
    }

    @FuzzTest
    void templatesAreFilledInOrRefused(byte[] input) {
        var values = Map.<String, Object>of("name", "c1", "config", Map.of("user.a", "b"));
        try {
            var text = new String(input, StandardCharsets.UTF_8);
            assertThat(new TemplateLanguage().renderHere(text, values)).isNotNull();
        } catch (IOException refusal) {
            assertThat(refusal).hasMessageNotContaining("Exception");
        }
    }
}
