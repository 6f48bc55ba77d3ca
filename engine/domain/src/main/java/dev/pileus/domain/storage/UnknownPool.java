package dev.pileus.domain.storage;

import dev.pileus.api.ApiException;
import dev.pileus.api.Flags;
import dev.pileus.domain.definitions.Definition.NewDefinition;
import dev.pileus.domain.options.Options;
import java.util.TreeMap;

/// A pool that is on this host but not in the database, opened for a recovery.
///
/// @param definition with the keys to store
public record UnknownPool(PoolDriver driver, NewDefinition definition) {
    /// Activates a pool's storage without the keys that would change it.
    static UnknownPool open(PoolDriver driver, NewDefinition wanted) {
        if (Flags.isOn(wanted.config().getOrDefault("source.wipe", ""))) {
            throw new ApiException(400, "A recovery erases nothing: leave out source.wipe");
        }
        var config = new TreeMap<>(wanted.config());
        config.putAll(driver.recover(wanted.name(), Options.without(config, "size"::equals)));
        return new UnknownPool(
                driver,
                new NewDefinition(wanted.name(), wanted.type(), wanted.description(), config));
    }

    public VolumeDriver volumes() {
        return driver.volumes(definition.name(), definition.config());
    }

    /// Releases the pool's mounts, and keeps all its data.
    public void deactivate() {
        driver.deactivate(definition.name(), definition.config());
    }
}
