package dev.pileus.domain.instances.creation;

import dev.pileus.api.ApiException;
import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSource;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.api.NewInstance;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.instances.Expansion;
import dev.pileus.domain.instances.ImageTemplates;
import dev.pileus.domain.instances.InstanceNames;
import dev.pileus.domain.instances.InstanceStatements;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.Restrictions;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.StoredInstanceSnapshot;
import dev.pileus.domain.instances.creation.ImportedInstance.ImportedSnapshot;
import dev.pileus.domain.instances.rules.DeviceChecks;
import dev.pileus.domain.instances.rules.DiskLimits;
import dev.pileus.domain.instances.rules.InstanceRules;
import dev.pileus.domain.members.Architecture;
import dev.pileus.domain.operations.Progress;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.profiles.Devices;
import dev.pileus.domain.profiles.InstanceOptions;
import dev.pileus.domain.projects.Projects;
import dev.pileus.domain.projects.StoredProject;
import dev.pileus.domain.storage.VolumeFiller;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Creates an instance with its snapshots from files that this member has received. It is subject
/// to all rules for new instances, and stays incomplete until every file is in place. Thread-safe.
public final class InstanceImport {
    /// Matches the keys whose values no two instances may share.
    public static final Predicate<String> UNIQUE =
            Pattern.compile("volatile\\.(uuid|.+\\.hwaddr)").asMatchPredicate();

    private final Database database;
    private final CreationService creation;
    private final DeviceChecks checks;
    private final InstanceVolumes volumes;
    private final InstanceDelivery delivery;

    /// Creates the service that imports instances.
    ///
    /// @param delivery transfers an instance that is placed on another member
    public InstanceImport(
            Database database,
            CreationService creation,
            DeviceChecks checks,
            InstanceVolumes volumes,
            InstanceDelivery delivery) {
        this.database = database;
        this.creation = creation;
        this.checks = checks;
        this.volumes = volumes;
        this.delivery = delivery;
    }

    /// Creates the instance, and returns when it is complete.
    ///
    /// @param target a member, `@GROUP`, or empty for this member if it is eligible
    /// @throws ApiException as [CreationService#place]
    public void create(
            String project,
            ImportedInstance imported,
            String target,
            VolumeFiller files,
            Progress progress)
            throws InterruptedException {
        InstanceNames.check(imported.name());
        var own =
                database.readLatest(
                        reader -> checked(reader, Projects.known(reader, project), imported));
        var isTwin = database.readLatest(reader -> isTwin(reader, own));
        var config = Options.without(own.config(), UNIQUE.and(_ -> isTwin));
        var isCopy = !config.containsKey("volatile.uuid");
        var wanted =
                new NewInstance(
                        imported.name(),
                        Instance.CONTAINER,
                        own.architecture(),
                        InstanceSource.NONE,
                        config,
                        own.devices(),
                        own.profiles(),
                        own.ephemeral(),
                        false,
                        own.description(),
                        false);
        creation.createFromLocalFiles(
                project,
                wanted,
                target,
                delivery,
                progress,
                instance -> {
                    var staged = volumes.incoming(instance);
                    var settings = volumes.settings(instance);
                    database.read(reader ->
                                    DiskLimits.importQuota(
                                            reader, project, staged.pool(), settings))
                            .fill(staged, files);
                    // Stores the imported UUID and MAC addresses. Fails if the instance's row was
                    // deleted meanwhile: a new instance may own its name and volume.
                    database.change(reader ->
                            InstanceStatements.set(
                                    Instances.latest(reader, instance),
                                    identity(config, instance)));
                    for (var snapshot : imported.snapshots()) {
                        database.change(_ -> insert(instance, snapshot, isCopy));
                    }
                    return Batch.empty();
                });
    }

    /// Validates the imported instance and its snapshots, and returns its local configuration with
    /// the root disk assigned to a storage pool.
    private InstanceUpdate checked(
            Reader reader, StoredProject project, ImportedInstance imported) {
        InstanceReservation.requireFree(reader, project.name(), imported.name());
        var own = rooted(reader, project, imported);
        check(reader, project, own, "The instance");
        check(reader, project, imported.snapshots(), pool(reader, project, own));
        return own;
    }

    /// Validates the source's snapshots for a refresh of an existing instance, and returns them in
    /// the form in which they would be stored, without row IDs.
    public List<StoredInstanceSnapshot> adopt(
            StoredInstance instance, List<ImportedSnapshot> snapshots) {
        var pool = InstanceVolumes.rootPool(instance.expandedDevices());
        return database.readLatest(reader -> {
            check(reader, Projects.known(reader, instance.project()), snapshots, pool);
            return snapshots.stream()
                    .map(one ->
                            new StoredInstanceSnapshot(
                                    0,
                                    instance.id(),
                                    one.name(),
                                    InstanceVolumes.inPool(one.content(), pool),
                                    one.createdAt(),
                                    one.expiresAt(),
                                    0))
                    .toList();
        });
    }

    private void check(
            Reader reader, StoredProject project, List<ImportedSnapshot> snapshots, String pool) {
        for (var snapshot : snapshots) {
            Restrictions.of(project).checkSnapshots();
            InstanceNames.checkSnapshot(snapshot.name());
            check(
                    reader,
                    project,
                    InstanceVolumes.inPool(snapshot.content(), pool),
                    "The snapshot \"%s\"".formatted(snapshot.name()));
        }
    }

    private void check(Reader reader, StoredProject project, InstanceUpdate own, String subject) {
        if (Architecture.named(own.architecture()) == Architecture.UNKNOWN) {
            throw new ApiException(
                    400,
                    "%s has the unknown architecture \"%s\""
                            .formatted(subject, own.architecture()));
        }
        var alone = new Expansion(own.config(), own.devices());
        try {
            InstanceOptions.checkInstance(own.config());
            checks.check(reader, project.name(), own, alone);
            Devices.requireSupported(own.devices());
        } catch (ApiException e) {
            throw new ApiException(
                    e.status(),
                    "%s does not fit this server: %s. To leave something out, use --config KEY= or --device NAME,type=none"
                            .formatted(subject, e.text()));
        }
    }

    /// Returns the imported configuration with its root disk in the requested storage pool; without
    /// one, in the instance's original pool if that exists and the project may use it, or else in
    /// the pool of the profiles' root disk.
    private static InstanceUpdate rooted(
            Reader reader, StoredProject project, ImportedInstance imported) {
        var own = imported.own();
        var former = imported.formerPool();
        var pool = imported.pool();
        if (!pool.isEmpty()) {
            requirePool(reader, project, pool);
        } else if (project.allowsPool(former) && isPool(reader, former)) {
            pool = former;
        }
        if (pool.isEmpty()) {
            pool =
                    profilesPool(reader, project, own.profiles())
                            .or(() -> profilesPool(reader, project, List.of("default")))
                            .orElseThrow(() ->
                                    new ApiException(
                                            400,
                                            former.isEmpty()
                                                    ? "The instance has no root disk: choose a pool with --storage"
                                                    : "The storage pool \"%s\" is not here: choose one with --storage"
                                                            .formatted(former)));
        }
        var expanded = expanded(reader, project, own);
        if (InstanceVolumes.rootDevice(own.devices()).isPresent()) {
            return InstanceVolumes.inPool(own, pool);
        }
        if (InstanceVolumes.rootDevice(expanded).isPresent()) {
            return InstanceVolumes.rootedOn(pool, own, expanded);
        }
        var devices = new TreeMap<>(own.devices());
        var name =
                Stream.iterate("root", taken -> taken + "0")
                        .filter(free -> !expanded.containsKey(free))
                        .findFirst()
                        .orElseThrow();
        devices.put(name, Map.of("type", "disk", "path", "/", "pool", pool));
        return own.withDevices(devices);
    }

    /// Rejects a requested storage pool that is missing or forbidden. Runs before the device
    /// checks, whose error message would attribute the problem to the imported instance.
    private static void requirePool(Reader reader, StoredProject project, String pool) {
        project.requirePool(pool);
        if (!isPool(reader, pool)) {
            throw new ApiException(
                    400,
                    "Storage pool \"%s\" not found: choose another with --storage".formatted(pool));
        }
    }

    private static boolean isPool(Reader reader, String name) {
        return !reader.select("SELECT 1 FROM storage_pools WHERE name = ?", name).isEmpty();
    }

    private static Optional<String> profilesPool(
            Reader reader, StoredProject project, List<String> profiles) {
        var devices =
                expanded(
                        reader,
                        project,
                        new InstanceUpdate("", Map.of(), Map.of(), false, profiles, false, "", ""));
        return InstanceVolumes.rootDevice(devices).map(_ -> InstanceVolumes.rootPool(devices));
    }

    private static String pool(Reader reader, StoredProject project, InstanceUpdate own) {
        return InstanceVolumes.rootPool(expanded(reader, project, own));
    }

    private static Map<String, Map<String, String>> expanded(
            Reader reader, StoredProject project, InstanceUpdate own) {
        return InstanceRules.expand(
                        reader, own, InstanceRules.profiles(reader, project, own.profiles()))
                .devices();
    }

    /// Returns whether an instance of the cluster has the same UUID or a same MAC address.
    private static boolean isTwin(Reader reader, InstanceUpdate own) {
        var values =
                own.config().entrySet().stream()
                        .filter(entry -> UNIQUE.test(entry.getKey()))
                        .map(Map.Entry::getValue)
                        .collect(Collectors.toSet());
        return reader
                .select(
                        "SELECT value FROM instances_config WHERE key = 'volatile.uuid' OR key LIKE 'volatile.%.hwaddr'")
                .stream()
                .anyMatch(row -> values.contains(row.text("value")));
    }

    /// Returns the imported UUID, MAC addresses and pending template trigger, which replace the
    /// values generated for the new instance.
    private static Map<String, String> identity(
            Map<String, String> imported, StoredInstance instance) {
        var keys = Options.only(imported, UNIQUE);
        keys.keySet().retainAll(instance.own().config().keySet());
        keys.put(ImageTemplates.DUE, imported.getOrDefault(ImageTemplates.DUE, ""));
        return keys;
    }

    /// Returns the batch that inserts an imported snapshot, with its root disk in the instance's
    /// pool.
    ///
    /// @param isCopy whether to replace the snapshot's UUID and MAC addresses with the instance's,
    ///   since a restore would bring the old ones back
    private static Batch insert(
            StoredInstance instance, ImportedSnapshot snapshot, boolean isCopy) {
        var config = new TreeMap<>(snapshot.content().config());
        config.replaceAll(
                (key, value) -> isCopy && UNIQUE.test(key) ? instance.ownSetting(key) : value);
        var content =
                InstanceVolumes.inPool(
                        snapshot.content(), InstanceVolumes.rootPool(instance.expandedDevices()));
        return InstanceStatements.snapshot(
                instance.id(),
                snapshot.name(),
                content.withConfig(Options.present(config)),
                snapshot.createdAt(),
                snapshot.expiresAt());
    }
}
