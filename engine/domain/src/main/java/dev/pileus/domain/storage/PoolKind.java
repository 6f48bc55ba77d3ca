package dev.pileus.domain.storage;

import dev.pileus.api.ApiException;
import dev.pileus.api.StoragePool;
import dev.pileus.base.FileNames;
import dev.pileus.base.ThisSystem;
import dev.pileus.database.Reader;
import dev.pileus.domain.Urls;
import dev.pileus.domain.definitions.Definition;
import dev.pileus.domain.definitions.Definition.DefinitionPart;
import dev.pileus.domain.definitions.Definition.DefinitionStage;
import dev.pileus.domain.definitions.Definition.NewDefinition;
import dev.pileus.domain.definitions.Definition.Scope;
import dev.pileus.domain.definitions.DefinitionKind;
import dev.pileus.domain.definitions.DefinitionKind.DefinitionTables;
import dev.pileus.domain.definitions.DefinitionMessages;
import dev.pileus.domain.definitions.DefinitionsService;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.options.SnapshotSchedule;
import dev.pileus.domain.options.VolumeSizes;
import dev.pileus.domain.storage.StoragePoolsService.PoolUse;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Supplies the pool-specific behavior with which `DefinitionsService` creates, changes and deletes
/// storage pools: validation, and delegation to the storage drivers.
final class PoolKind implements DefinitionKind {
    static final String ENTITY = "storage-pool";

    private static final Logger LOG = LoggerFactory.getLogger(PoolKind.class);
    static final DefinitionTables TABLES =
            new DefinitionTables("storage_pools", "storage_pool_id", "driver");

    private final Map<String, PoolDriver> drivers;
    private final List<PoolUse> uses;
    private final ActivePools active;
    private final DefinitionMessages words = new PoolMessages();

    PoolKind(Map<String, PoolDriver> drivers, List<PoolUse> uses, ActivePools active) {
        this.active = active;
        this.drivers = Map.copyOf(drivers);
        this.uses = List.copyOf(uses);
    }

    @Override
    public String entity() {
        return ENTITY;
    }

    @Override
    public DefinitionTables tables() {
        return TABLES;
    }

    @Override
    public DefinitionMessages words() {
        return words;
    }

    @Override
    public boolean isMemberSpecific(String key) {
        return PoolOptions.isMemberSpecific(key);
    }

    @Override
    public void check(NewDefinition wanted) {
        checkName(wanted.name());
        if (wanted.type().isEmpty()) {
            throw new ApiException(400, "No driver provided");
        }
        PoolOptions.check(wanted.type(), driver(wanted.type()).keys(), wanted.config());
        VolumeSizes.requireValid(wanted.config().getOrDefault("volume.size", ""));
    }

    /// Returns the member-specific keys among the pool keys that a joining member supplies. Like
    /// LXD and Incus, it ignores global keys and `driver`, which the preseed example in the Incus
    /// manual includes.
    ///
    /// @throws ApiException 400 for another driver than the pool's, or a key that the driver lacks
    Map<String, String> ownKeys(StoragePool pool, Map<String, String> named) {
        var own = new TreeMap<>(named);
        var driver = own.remove("driver");
        if (driver != null && !driver.isEmpty() && !driver.equals(pool.driver())) {
            throw words.typeDiffers(driver, pool.driver());
        }
        PoolOptions.check(pool.driver(), driver(pool.driver()).keys(), own);
        own.keySet().removeIf(key -> !isMemberSpecific(key));
        return own;
    }

    private static void checkName(String name) {
        Urls.requireSegment("Storage pool", name);
        if (name.chars().anyMatch(Character::isWhitespace)) {
            throw new ApiException(400, "Storage name cannot contain white space");
        }
        // Rejects `.`, `..` and control characters, since the pool name becomes a directory name.
        if (name.equals(".")
                || name.equals("..")
                || name.chars().anyMatch(c -> c < ' ')
                || (ThisSystem.isWindows() && !FileNames.portable(name).equals(name))) {
            throw new ApiException(400, "Invalid storage pool name \"%s\"".formatted(name));
        }
    }

    @Override
    public void checkChange(DefinitionPart part, Map<String, String> wanted) {
        if (part.stage() != DefinitionStage.PENDING) {
            PoolOptions.checkMemberChange(part.config(), wanted);
        }
    }

    @Override
    public Map<String, String> completeChange(
            Reader reader, Map<String, String> present, Map<String, String> wanted) {
        SnapshotSchedule.checkChange(present, wanted);
        VolumeSizes.checkChange("volume.size", present, wanted);
        var completed = PoolOptions.withChosenKeys(present, wanted);
        PoolOptions.checkGlobalChange(present, completed);
        return completed;
    }

    @Override
    public Map<String, String> complete(Reader reader, NewDefinition wanted) {
        SnapshotSchedule.checkChange(Map.of(), wanted.config());
        VolumeSizes.checkChange("volume.size", Map.of(), wanted.config());
        var driver = driver(wanted.type());
        var defined = DefinitionsService.find(reader, TABLES, Scope.SERVER, wanted.name());
        if (defined.isEmpty() || !driver.features().contains(PoolFeature.SHARED)) {
            return driver.complete(wanted.name(), wanted.config());
        }
        var config = new TreeMap<>(wanted.config());
        config.put(PoolOptions.SOURCE, commonSource(defined.get()));
        var completed = new TreeMap<>(driver.complete(wanted.name(), config));
        completed.remove(PoolOptions.SOURCE);
        return completed;
    }

    /// Returns the source that the members name for a shared pool; 400 if they name different ones.
    private static String commonSource(Definition pool) {
        var sources =
                pool.parts().stream()
                        .map(part -> part.config().getOrDefault(PoolOptions.SOURCE, ""))
                        .filter(source -> !source.isEmpty())
                        .distinct()
                        .sorted()
                        .toList();
        if (sources.size() > 1) {
            throw new ApiException(
                    400,
                    "All members must have the same source for a shared pool, but they have %s"
                            .formatted(String.join(" and ", sources)));
        }
        return String.join("", sources);
    }

    @Override
    public List<String> usedBy(Reader reader, Scope scope, Definition pool) {
        return uses.stream()
                .flatMap(use -> use.urls(reader, pool.name()).stream())
                .sorted()
                .toList();
    }

    @Override
    public Map<String, String> create(Definition pool, Map<String, String> config) {
        var own = Options.only(config, this::isMemberSpecific);
        own.putAll(available(pool.type()).create(pool.name(), config));
        active.created(pool.name());
        own.values().removeIf(String::isEmpty);
        return own;
    }

    @Override
    public void delete(Definition pool, Map<String, String> config) {
        var driver = driver(pool.type());
        // Deletes image volumes only if the pool was created successfully with this configuration.
        // The configuration of a failed creation may point to another pool's storage.
        var created =
                pool.parts().stream()
                        .anyMatch(part ->
                                part.stage() == DefinitionStage.CREATED
                                        && pool.config(part).equals(config));
        active.delete(
                pool.name(),
                () -> {
                    if (created && driver.features().contains(PoolFeature.COPY_ON_WRITE)) {
                        deleteImages(driver, pool.name(), config);
                    }
                    driver.delete(pool.name(), config);
                });
    }

    /// Deletes a pool's unpacked image volumes, so that they do not block the pool's deletion. A
    /// failure is only logged: the storage may be gone already, and the driver refuses if volumes
    /// are left.
    private void deleteImages(PoolDriver driver, String pool, Map<String, String> config) {
        try {
            active.activate(driver, pool, config);
            var volumes = driver.volumes(pool, config);
            volumes.list(VolumeName.Kind.IMAGE)
                    .keySet()
                    .forEach(name -> volumes.delete(new VolumeName(VolumeName.Kind.IMAGE, name)));
        } catch (ApiException e) {
            LOG.info("Cannot delete the images in storage pool {}: {}", pool, e.text());
        }
    }

    /// Removes a pool from this member's host when the member leaves the cluster. A shared pool
    /// keeps its volumes, including those of images.
    void leave(Definition pool, Map<String, String> config) {
        var driver = driver(pool.type());
        if (driver.features().contains(PoolFeature.SHARED)) {
            active.delete(pool.name(), () -> driver.leave(pool.name(), config));
        } else {
            delete(pool, config);
        }
    }

    /// Returns a driver that works on this host; 400 with the reason if it does not.
    PoolDriver available(String name) {
        var driver = driver(name);
        var obstacle = driver.obstacle();
        if (obstacle.isPresent()) {
            throw new ApiException(
                    400,
                    "Storage driver \"%s\" is not available: %s".formatted(name, obstacle.get()));
        }
        return driver;
    }

    PoolDriver driver(String name) {
        var driver = drivers.get(name);
        if (driver == null) {
            throw new ApiException(400, "Unknown driver");
        }
        return driver;
    }

    /// The error messages for storage pools.
    private static final class PoolMessages implements DefinitionMessages {
        @Override
        public String title() {
            return "Storage pool";
        }

        @Override
        public String brief() {
            return "Pool";
        }

        @Override
        public ApiException alreadyDefined(String name, String member) {
            return new ApiException(
                    400, "The storage pool already defined on member \"" + member + "\"");
        }

        @Override
        public ApiException alreadyCreated(String name) {
            return new ApiException(409, "The storage pool is already created");
        }

        @Override
        public ApiException typeDiffers(String wanted, String present) {
            return new ApiException(
                    400,
                    "Requested storage pool driver \"%s\" doesn't match driver in existing database record \"%s\""
                            .formatted(wanted, present));
        }

        @Override
        public ApiException notMemberSpecificInChange(String key) {
            return new ApiException(
                    400,
                    "Config key \"%s\" may not be used as cluster member specific key"
                            .formatted(key));
        }
    }
}
