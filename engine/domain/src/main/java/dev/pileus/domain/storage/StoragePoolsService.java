package dev.pileus.domain.storage;

import dev.pileus.api.ApiException;
import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.MemberConfigKey;
import dev.pileus.api.MemberState.PoolUsage;
import dev.pileus.api.StoragePool;
import dev.pileus.api.StoragePool.NewStoragePool;
import dev.pileus.base.ExpiringValue;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.Urls;
import dev.pileus.domain.definitions.Definition;
import dev.pileus.domain.definitions.Definition.DefinitionPart;
import dev.pileus.domain.definitions.Definition.DefinitionStage;
import dev.pileus.domain.definitions.Definition.HostTask;
import dev.pileus.domain.definitions.Definition.NewDefinition;
import dev.pileus.domain.definitions.Definition.Scope;
import dev.pileus.domain.definitions.DefinitionsService;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.events.LifecycleEvent;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.peers.Peers;
import dev.pileus.domain.projects.Projects;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// Manages storage pools (contract 13). Refusals are [dev.pileus.api.ApiException]s. Safe for use
/// by many threads.
public final class StoragePoolsService implements LocalPools {
    private final ActivePools active = new ActivePools();
    private final ExpiringValue<List<PoolDriver>> available =
            new ExpiringValue<>(InstantSource.system(), Duration.ofSeconds(1));
    private final List<PoolDriver> drivers;
    private final Database database;
    private final ThisMember self;
    private final PoolKind kind;
    private final DefinitionsService pools;
    private final EventHub events;

    /// Creates the service that manages storage pools.
    ///
    /// @param drivers the storage drivers, including those that cannot work on this host
    /// @param uses report the resources, such as instances, that use a pool
    public StoragePoolsService(
            Database database,
            ThisMember self,
            Peers peers,
            List<PoolDriver> drivers,
            List<PoolUse> uses,
            EventHub events) {
        this.database = database;
        this.self = self;
        this.events = events;
        this.drivers = List.copyOf(drivers);
        this.kind =
                new PoolKind(
                        drivers.stream()
                                .collect(Collectors.toMap(PoolDriver::name, Function.identity())),
                        uses,
                        active);
        this.pools = new DefinitionsService(database, kind, self, peers);
    }

    /// Returns all pools, sorted by name. In a cluster, member-specific keys are omitted.
    public List<StoragePool> list() {
        return database.read(reader ->
                pools.all(reader, Scope.SERVER).stream().map(pool -> shown(reader, pool)).toList());
    }

    public StoragePool get(String name) {
        return database.read(reader -> shown(reader, known(reader, name)));
    }

    /// Returns a pool with the keys and status of one member.
    public StoragePool getOn(String name, String member) {
        return database.read(reader -> {
            var pool = known(reader, name);
            return shown(reader, pool, pools.part(reader, pool, member));
        });
    }

    /// Returns the drivers that work on this member's host. The answer may be a second old, since
    /// finding it takes about a hundred system calls and every client asks for it first.
    public List<PoolDriver> availableDrivers() {
        return available.get(
                () -> drivers.stream().filter(driver -> driver.obstacle().isEmpty()).toList());
    }

    /// Returns the drivers of the pools that this member has used since it started, else `dir`.
    /// Needs no database, which may be unavailable.
    public List<PoolDriver> usedDrivers() {
        var used = active.drivers();
        return drivers.stream()
                .filter(driver ->
                        used.isEmpty() ? driver.name().equals("dir") : used.contains(driver))
                .toList();
    }

    @Override
    public VolumeDriver volumes(String name) {
        var pool = database.read(reader -> known(reader, name));
        return kind.driver(pool.type()).volumes(name, activate(pool));
    }

    /// Activates a pool on this member if necessary, and returns its keys here.
    private Map<String, String> activate(Definition pool) {
        var config =
                pool.on(self.id())
                        .filter(part -> part.stage() == DefinitionStage.CREATED)
                        .map(pool::config)
                        .orElseThrow(() ->
                                new ApiException(
                                        400,
                                        "Storage pool \"%s\" is not created on this member"
                                                .formatted(pool.name())));
        var driver = kind.driver(pool.type());
        if (driver.features().contains(PoolFeature.MULTI_MOUNT)) {
            config = new TreeMap<>(config);
            config.put(PoolDriver.MEMBER, Long.toString(self.id()));
        }
        active.activate(driver, pool.name(), config);
        return config;
    }

    /// Releases the pools on this host, once its instances have stopped for a shutdown.
    public void deactivate() {
        active.deactivateAll();
    }

    /// Whether a project may use the pool.
    public boolean isAllowed(String project, String name) {
        return database.read(reader -> Projects.known(reader, project).allowsPool(name));
    }

    /// Defines a pending pool on one member: the first phase of a creation in a cluster.
    public void define(String member, NewStoragePool wanted) {
        pools.define(Scope.SERVER, member, definition(wanted));
    }

    /// Creates the pool on all members: the second phase in a cluster, the only one on a standalone
    /// server. Can be repeated until it succeeds.
    public void create(NewStoragePool wanted) {
        pools.create(Scope.SERVER, definition(wanted));
        publish("storage-pool-created", wanted.name());
    }

    /// Opens a pool that the database does not know. The caller registers or deactivates it.
    ///
    /// @throws ApiException 400 in a cluster, where all members would need the pool
    public UnknownPool openUnknown(NewStoragePool wanted) {
        if (self.isClustered()) {
            throw new ApiException(400, "Storage pool recovery not supported when clustered");
        }
        kind.check(definition(wanted));
        return UnknownPool.open(kind.available(wanted.driver()), definition(wanted));
    }

    /// Adds an opened pool to the database.
    public void register(UnknownPool pool) {
        active.created(pool.definition().name());
        pools.register(Scope.SERVER, pool.definition());
        publish("storage-pool-created", pool.definition().name());
    }

    /// Updates the description and the global keys; on a standalone server, all keys.
    ///
    /// @param edit may throw to refuse; called again after a concurrent change
    public void update(String name, UnaryOperator<ConfigUpdate> edit) {
        pools.update(Scope.SERVER, name, edit);
        apply(name);
        publish("storage-pool-updated", name);
    }

    /// Changes the member-specific keys of a storage pool on one member.
    ///
    /// @param edit may throw to refuse; called again after a concurrent change
    public void updateOn(String name, String member, UnaryOperator<ConfigUpdate> edit) {
        pools.updateOn(Scope.SERVER, name, member, edit);
        apply(name);
        publish("storage-pool-updated", name);
    }

    /// Applies changed keys on this host. Other members do so when they next use the pool, which
    /// their clean-up does once a minute.
    private void apply(String name) {
        var pool = database.readLatest(reader -> known(reader, name));
        if (pool.on(self.id())
                .filter(part -> part.stage() == DefinitionStage.CREATED)
                .isPresent()) {
            var _ = activate(pool);
        }
    }

    @Override
    public long defaultSize(String name) {
        return database.read(reader -> PoolDefaults.of(reader, name)).size();
    }

    public void delete(String name) {
        pools.delete(Scope.SERVER, name);
        publish("storage-pool-deleted", name);
    }

    private void publish(String action, String pool) {
        events.publish(LifecycleEvent.of(action, Urls.of("storage-pools", pool)));
    }

    /// Returns the pool's space (in bytes) and inode usage on this member.
    public PoolUsage usage(String name) {
        return usageOf(database.read(reader -> known(reader, name)));
    }

    /// Returns the usage of every pool that is created on this member, by pool name. Omits a shared
    /// pool that does not respond within a second, since clients would otherwise consider the
    /// member itself unresponsive.
    public Map<String, PoolUsage> usages() {
        var usages = new TreeMap<String, PoolUsage>();
        database.read(reader -> pools.all(reader, Scope.SERVER)).stream()
                .filter(pool ->
                        pool.on(self.id())
                                .filter(part -> part.stage() == DefinitionStage.CREATED)
                                .isPresent())
                .forEach(pool -> {
                    var usage =
                            kind.driver(pool.type()).features().contains(PoolFeature.SHARED)
                                    ? TimedQuery.of(() -> usageOf(pool))
                                    : usageUnlessRemoved(pool);
                    usage.ifPresent(known -> usages.put(pool.name(), known));
                });
        return usages;
    }

    /// Returns the member-specific pool keys that a joining member must supply.
    public List<MemberConfigKey> memberConfig(Reader reader) {
        return pools.memberConfig(reader, Scope.SERVER);
    }

    /// Creates or deletes a storage pool on this host at the request of another member.
    public void perform(HostTask task) {
        pools.perform(Scope.SERVER, task);
    }

    /// Creates on this host a pool of the cluster that this server is about to join.
    ///
    /// @param pool the cluster's pool, with its global keys
    /// @param config this member's member-specific keys
    /// @return the member-specific keys to store once the server has joined
    public Map<String, String> prepare(StoragePool pool, Map<String, String> config) {
        var all = new TreeMap<>(pool.config());
        all.putAll(kind.ownKeys(pool, config));
        var wanted = new NewDefinition(pool.name(), pool.driver(), "", all);
        kind.check(wanted);
        var own = kind.available(pool.driver()).join(pool.name(), wanted.config());
        active.created(pool.name());
        return own;
    }

    /// Returns the member-specific keys with which a joining server keeps its pool as its part of
    /// the cluster's pool of that name; empty if [#prepare] is to create one.
    ///
    /// @param named the keys that the join request has for the pool
    /// @throws ApiException 400 if the server's pool has volumes, and differs from the request
    Optional<Map<String, String>> keep(
            StoragePool pool, StoragePool local, Map<String, String> named) {
        if (!local.status().equals(DefinitionStage.CREATED.status())
                || kind.driver(local.driver()).features().contains(PoolFeature.SHARED)) {
            return Optional.empty();
        }
        if (local.driver().equals(pool.driver())
                && PoolOptions.agree(kind.ownKeys(pool, named), local.config())) {
            return Optional.of(Options.only(local.config(), kind::isMemberSpecific));
        }
        if (local.usedBy().stream().anyMatch(url -> !url.startsWith("/1.0/profiles/"))) {
            throw new ApiException(
                    400,
                    "This server has volumes in a %s pool of that name. A join keeps that pool only if the cluster has the same driver, and member_config names no other values for it"
                            .formatted(local.driver()));
        }
        return Optional.empty();
    }

    /// Removes a pool that [#prepare] created on this host, after the join has failed.
    ///
    /// @param config the member-specific keys that [#prepare] returned
    public void undo(StoragePool pool, Map<String, String> config) {
        var all = new TreeMap<>(pool.config());
        all.putAll(config);
        kind.driver(pool.driver()).leave(pool.name(), all);
    }

    /// Removes all pools from this member's host when it leaves the cluster.
    public void leave() {
        database.read(reader -> pools.all(reader, Scope.SERVER))
                .forEach(pool ->
                        pool.on(self.id())
                                .filter(part -> part.stage() == DefinitionStage.CREATED)
                                .ifPresent(part -> kind.leave(pool, pool.config(part))));
    }

    /// Returns the batch that stores a joining member's configuration for each storage pool.
    ///
    /// @param config the member-specific keys that [#prepare] returned, by pool
    public Batch join(Reader reader, long newcomer, Map<String, Map<String, String>> config) {
        return pools.join(reader, Scope.SERVER, newcomer, config);
    }

    private Optional<PoolUsage> usageUnlessRemoved(Definition pool) {
        try {
            return Optional.of(usageOf(pool));
        } catch (ApiException e) {
            if (active.isRemoved(pool.name())) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private PoolUsage usageOf(Definition pool) {
        if (pool.on(self.id()).isEmpty()) {
            throw kind.words().notFound();
        }
        return kind.driver(pool.type()).usage(pool.name(), activate(pool));
    }

    private Definition known(Reader reader, String name) {
        return pools.known(reader, Scope.SERVER, name);
    }

    private StoragePool shown(Reader reader, Definition pool) {
        if (!self.isClustered()) {
            var own = pool.on(self.id());
            if (own.isPresent()) {
                return shown(reader, pool, own.get());
            }
        }
        return shown(reader, pool, pool.config(), pool.stage());
    }

    private StoragePool shown(Reader reader, Definition pool, DefinitionPart part) {
        return shown(reader, pool, pool.config(part), part.stage());
    }

    private StoragePool shown(
            Reader reader, Definition pool, Map<String, String> config, DefinitionStage stage) {
        return shown(pool, config, stage, kind.usedBy(reader, Scope.SERVER, pool));
    }

    private static StoragePool shown(
            Definition pool,
            Map<String, String> config,
            DefinitionStage stage,
            List<String> usedBy) {
        return new StoragePool(
                new TreeMap<>(config),
                pool.description(),
                pool.name(),
                pool.type(),
                usedBy,
                stage.status(),
                pool.locations());
    }

    private static NewDefinition definition(NewStoragePool wanted) {
        return new NewDefinition(
                wanted.name(), wanted.driver(), wanted.description(), wanted.config());
    }

    /// Reports which resources, such as instances or profiles, are stored on a pool or refer to it.
    /// A pool in use cannot be deleted.
    @FunctionalInterface
    public interface PoolUse {
        /// Returns the URLs of the objects that use the pool.
        List<String> urls(Reader reader, String pool);
    }
}
