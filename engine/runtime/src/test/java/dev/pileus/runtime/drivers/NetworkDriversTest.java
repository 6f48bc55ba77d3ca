package dev.pileus.runtime.drivers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.domain.networks.NetworkDriver;
import dev.pileus.domain.options.KeyCatalog;
import dev.pileus.runtime.HostFiles;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NetworkDriversTest {
    @TempDir Path folder;

    private List<NetworkDriver> drivers() {
        return NetworkDrivers.all(new HostFiles(folder), folder);
    }

    @Test
    void eachTypeHasOneDriver() {
        assertThat(drivers()).map(NetworkDriver::type).contains("bridge").doesNotHaveDuplicates();
    }

    @Test
    void catalogDescribesExactlyTheAcceptedKeys() {
        for (var driver : drivers()) {
            var keys = driver.keys();
            var described =
                    KeyCatalog.of("network_" + driver.type()).stream()
                            .map(key -> key.name().replace("*", "net.example"))
                            .toList();
            assertThat(described).as(driver.type()).containsAll(keys.names()).allMatch(keys::knows);
            assertThat(keys.families())
                    .as(driver.type())
                    .allMatch(family -> described.stream().anyMatch(family.asMatchPredicate()));
        }
    }

    @Test
    void describedDefaultsAreValid() {
        for (var driver : drivers()) {
            for (var key : KeyCatalog.of("network_" + driver.type())) {
                if (key.initialText().startsWith("`")) {
                    assertThat(
                                    driver.keys()
                                            .rule(key.name())
                                            .flatMap(rule -> rule.complaint(key.initial())))
                            .as(key.name())
                            .isEmpty();
                }
            }
        }
    }
}
