package dev.pileus.model.history.usage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrometheusSettingTest {
    @TempDir private Path folder;

    @Test
    void readsWhatItWrote() throws IOException {
        var file = folder.resolve("prometheus/a.json");
        var setting = new PrometheusSetting("https://monitor.test/prometheus", "incus");
        assertThat(PrometheusSetting.read(file)).isEmpty();

        setting.write(file);

        assertThat(PrometheusSetting.read(file)).contains(setting);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "{\"version\":2,\"address\":\"http://a.test\",\"job\":\"b\"}"})
    void refusesDamagedAndNewerFiles(String text) throws IOException {
        var file = Files.writeString(folder.resolve("a.json"), text);

        assertThatIOException().isThrownBy(() -> PrometheusSetting.read(file));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.test:9090", "http://me:word@a.test", "http://a.test/?token=word"})
    void refusesAddressesThatAreNoneOrMayHoldASecret(String text) {
        assertThat(PrometheusSetting.isAddress(text)).isFalse();
    }
}
