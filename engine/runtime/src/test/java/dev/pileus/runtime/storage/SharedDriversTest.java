package dev.pileus.runtime.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.pileus.database.Batch;
import dev.pileus.database.local.LocalDatabase;
import dev.pileus.domain.Schema;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.SharedPools;
import dev.pileus.runtime.drivers.PoolDrivers;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedDriversTest {
    @Test
    void theDomainKnowsWhichDriversAreShared(@TempDir Path folder) {
        try (var database = LocalDatabase.open(folder.resolve("global.db"), Schema.migrations())) {
            for (var driver : PoolDrivers.all(folder)) {
                var name = driver.name();
                var features = driver.features();
                database.write(
                        Batch.builder()
                                .run(
                                        "INSERT INTO storage_pools (name, driver, state) VALUES (?, ?, 1)",
                                        name,
                                        name)
                                .build());
                database.read(reader -> {
                    assertThat(SharedPools.isShared(reader, name))
                            .as(name)
                            .isEqualTo(features.contains(PoolFeature.SHARED));
                    assertThat(SharedPools.isExclusive(reader, name))
                            .as(name)
                            .isEqualTo(
                                    features.contains(PoolFeature.SHARED)
                                            && !features.contains(PoolFeature.MULTI_MOUNT));
                    assertThat(
                                    catchThrowable(() -> SharedPools.requireRootDisks(reader, name))
                                            == null)
                            .as(name)
                            .isEqualTo(features.contains(PoolFeature.INSTANCES));
                    return name;
                });
            }
        }
    }
}
