package dev.pileus.model.history.usage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/// Opens the Prometheus setting that a release saved with [#main].
class ReleasedPrometheusTest {
    private static final PrometheusSetting SETTING =
            new PrometheusSetting("https://monitor.test:9090/prometheus", "incus-prod");

    static void main(String[] arguments) throws IOException {
        SETTING.write(fileIn(arguments[0]));
    }

    @Test
    void findsTheAddressAndTheJobOfTheCluster() throws IOException {
        assertThat(PrometheusSetting.read(fileIn("src/test/resources/released/e153f603")))
                .contains(SETTING);
    }

    private static Path fileIn(String folder) {
        var image = Scene.of(Software.INCUS_NEWEST, "m1").imageWithCertificate("a".repeat(64));
        return PrometheusSetting.file(Path.of(folder), image);
    }
}
