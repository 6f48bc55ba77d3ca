package dev.pileus.runtime.drivers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.domain.options.KeyCatalog;
import dev.pileus.domain.storage.PoolDefaults;
import dev.pileus.domain.storage.PoolDriver;
import dev.pileus.domain.storage.PoolFeature;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PoolDriversTest {
    static List<PoolDriver> drivers() {
        return PoolDrivers.all(Path.of("/nonexistent"));
    }

    @ParameterizedTest
    @MethodSource("drivers")
    void acceptsExactlyTheKeysThatTheCatalogDescribes(PoolDriver driver) {
        var described =
                KeyCatalog.of("storage_" + driver.name()).stream()
                        .map(key -> key.name().replace("*", "example"))
                        .toList();

        assertThat(described).containsAll(driver.keys().names()).allMatch(driver.keys()::knows);
        assertThat(driver.keys().families())
                .allMatch(family -> described.stream().anyMatch(family.asMatchPredicate()));
    }

    @ParameterizedTest
    @MethodSource("drivers")
    void hasQuotasWhereValidationAssumesThem(PoolDriver driver) {
        assertThat(PoolDefaults.of("p", driver.name(), Map.of()).hasQuotas())
                .isEqualTo(driver.features().contains(PoolFeature.QUOTAS));
    }
}
