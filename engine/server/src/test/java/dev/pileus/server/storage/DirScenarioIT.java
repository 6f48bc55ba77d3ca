package dev.pileus.server.storage;

import dev.pileus.domain.storage.PoolFeature;
import java.util.Set;

class DirScenarioIT extends StorageScenario {
    @Override
    String driver() {
        return "dir";
    }

    @Override
    Set<PoolFeature> features() {
        return Set.of(PoolFeature.INSTANCES);
    }
}
