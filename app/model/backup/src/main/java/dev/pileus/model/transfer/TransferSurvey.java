package dev.pileus.model.transfer;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.StoragePool;
import dev.pileus.client.ServerApi;
import dev.pileus.model.archives.ImportPlan;
import dev.pileus.model.archives.MemberUpload;
import dev.pileus.model.backup.restore.ConfigRewrite;
import dev.pileus.model.backup.restore.ImportTarget;
import dev.pileus.model.backup.restore.KeyTranslation;
import dev.pileus.model.change.Sources;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.cluster.server.StorageCapabilities;
import dev.pileus.model.cluster.ties.ProjectRules;
import dev.pileus.model.instances.copies.DeviceFilters;
import dev.pileus.model.resources.stored.Stored;
import dev.pileus.model.resources.stored.StoredObjects;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.transfer.TransferOptions.Kind;
import dev.pileus.model.transfer.TransferOptions.Mode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// What was read from both clusters for one transfer, and what follows from it.
///
/// @param occupant the instance on the target that has the copy's name
/// @param upload how an archive reaches the copy's member
/// @param translation adapts the configuration to the target, except for the pool
public record TransferSurvey(
        TransferSource source,
        InstanceReading original,
        TransferTarget target,
        Optional<InstanceReading> occupant,
        ConfigRewrite translation,
        NetworkRules networkRules,
        MemberUpload upload,
        TransferOptions options,
        CopyFacts copying) {

    static TransferSurvey read(
            Sources sources, InstanceKey key, TransferTarget target, TransferOptions options) {
        var source = sources.connection();
        var original = InstanceReading.read(source.api(), key);
        var state = source.api().instances().state(key.project(), key.name());
        long bytes =
                InstanceReading.rootDisk(original.instance().expandedDevices())
                        .map(root -> state.disk().get(root.getKey()))
                        .map(disk -> Math.max(0, disk.usage()))
                        .orElse(0L);
        var origin = source.server().environment();
        try (var connection = target.opener().get()) {
            var rewrite =
                    options.kind() == Kind.MOVE
                            ? ConfigRewrite.NONE
                            : ConfigRewrite.NONE.withIdentity(UUID.randomUUID().toString());
            var keys =
                    KeyTranslation.from(
                            origin.server(),
                            origin.serverVersion(),
                            connection.api(),
                            target.image());
            var occupant =
                    target.image()
                            .instance(options.copy())
                            .filter(_ -> options.kind() != Kind.COPY)
                            .flatMap(_ -> InstanceReading.find(connection.api(), options.copy()));
            var survey =
                    new TransferSurvey(
                            TransferSource.read(
                                    source, original, bytes, options.kind() != Kind.INCREMENTAL),
                            original,
                            target,
                            occupant,
                            rewrite.withKeys(keys),
                            NetworkRules.read(
                                    source.api(),
                                    original.instance(),
                                    state,
                                    connection.api(),
                                    options.place().project()),
                            MemberUpload.DIRECT,
                            options,
                            CopyFacts.NONE);
            var member = survey.place().member();
            return survey.with(
                    survey.mode() == Mode.ARCHIVE
                                    && ImportPlan.members(target.image()).contains(member)
                            ? MemberUpload.to(connection.api(), member)
                            : MemberUpload.DIRECT,
                    survey.swaps()
                            ? CopyFacts.read(survey, sources, connection.api())
                            : CopyFacts.NONE);
        }
    }

    TransferSurvey with(MemberUpload way, CopyFacts facts) {
        return new TransferSurvey(
                source, original, target, occupant, translation, networkRules, way, options, facts);
    }

    Instance instance() {
        return original.instance();
    }

    /// Returns the instance that a refresh will replace or overwrite.
    Optional<InstanceReading> earlier() {
        return occupant.filter(_ -> options.kind().refreshes());
    }

    /// Returns the instance that an incremental refresh will write into.
    Optional<InstanceReading> overwritten() {
        return earlier().filter(_ -> !swaps());
    }

    Optional<FormerCopy> former() {
        return copying.former();
    }

    /// Returns whether the copy arrives under a temporary name, and gets its own once verified.
    boolean swaps() {
        return options.kind() == Kind.COPY || options.kind() == Kind.REFRESH;
    }

    /// Returns whether the files of such a copy are compared with its archives.
    boolean comparesCopy() {
        return swaps() && mode() == Mode.ARCHIVE && !targetRules().blocksExports();
    }

    /// Returns false if an original gets its copy's files back. After that, each of the two is
    /// marked as a copy of the other, and only its record tells which is which.
    boolean makesStandby() {
        return earlier()
                .map(InstanceReading::instance)
                .map(there ->
                        CopyRecord.read(there)
                                .map(CopyRecord::standby)
                                .orElse(CopyMarker.isCopyOf(instance(), there)))
                .orElse(true);
    }

    /// Returns whether the copy arrives without autostart, since the other instance is in service.
    boolean holdsCopy() {
        return moves() || makesStandby() || instance().isUp();
    }

    String lowLevelKey() {
        return ProjectRules.lowLevelKey(instance());
    }

    /// Returns whether the instance was copied from the one that it is now sent onto.
    boolean goesBack() {
        return occupant.filter(there -> CopyMarker.isCopyOf(there.instance(), instance()))
                .isPresent();
    }

    /// Returns the instance whose place a move back will take.
    Optional<ReplacedInstance> replaced() {
        return occupant.filter(_ -> moves() && goesBack())
                .map(there -> new ReplacedInstance(target.name(), there));
    }

    InstanceKey key() {
        return InstanceKey.of(instance());
    }

    String originalTitle() {
        return source.name() + ":" + key().title();
    }

    String copyTitle() {
        return target.name() + ":" + options.copy().title();
    }

    boolean moves() {
        return options.kind() == Kind.MOVE;
    }

    /// Returns whether the original will be stopped, and the copy started.
    boolean restarts() {
        return moves() && instance().isRunning();
    }

    boolean crossesProducts() {
        return source.server().product() != target.image().server().product();
    }

    /// Returns the snapshots whose settings the target would refuse. Servers send them to each
    /// other as they are, so only an archive can translate them.
    List<String> foreignSnapshots() {
        var older = target.image().capabilities();
        return original.snapshots().stream()
                .filter(one ->
                        !translation.keys().keeps(one.config())
                                || one.config().keySet().stream()
                                        .anyMatch(older.instances()::lacksVolatileKey))
                .map(InstanceSnapshot::name)
                .toList();
    }

    ProjectRules targetRules() {
        return ProjectRules.of(target.image(), options.place().project());
    }

    /// Returns why a move cannot compare everything, and will keep the original.
    List<Phrase> uncomparable() {
        var reasons = new ArrayList<Phrase>();
        if (source.rules().blocksExports()) {
            reasons.add(Phrase.of("transfer.blind.project", source.name()));
        }
        if (targetRules().blocksExports()) {
            reasons.add(Phrase.of("transfer.blind.project", target.name()));
        }
        if (exportLosesAcls()) {
            reasons.add(Phrase.of("transfer.blind.acls"));
        }
        return reasons;
    }

    boolean exportLosesAcls() {
        return !Capabilities.of(source.server()).archives().exportsShiftedAcls()
                && Exportable.of(original).isShifted();
    }

    /// Returns whether a move will compare the files, and delete the original if they are equal.
    boolean deletes() {
        return moves() && uncomparable().isEmpty();
    }

    /// Returns the volumes to send. A copy uses an ISO volume that the target has, which is
    /// read-only.
    List<VolumeCopy> volumes() {
        var place = place();
        return source.volumes().stream()
                .map(one ->
                        new VolumeCopy(
                                one,
                                target.volumePlace(
                                        place.project(),
                                        one.volume().name(),
                                        pools().getOrDefault(one.pool(), one.pool()),
                                        place.member())))
                .filter(copy ->
                        moves()
                                || !Exportable.of(copy.original()).isIso()
                                || !target.volumes().contains(copy.place().volume()))
                .toList();
    }

    /// Expects the copy on its member; running if it takes over from a running original.
    Postcondition expectedCopy(Supplier<Optional<ServerApi>> open) {
        return new ExpectedCopy(target, open, place().expecting(restarts()));
    }

    /// Expects that the original is gone, with the volumes that only it uses.
    List<Postcondition> expectedDeletions() {
        var volumes = deletedVolumes().stream().map(one -> StoredObjects.volume(one.entity()));
        return Stream.concat(Stream.of(StoredObjects.instance(key())), volumes)
                .map(this::namedWithSource)
                .map(Stored::isGone)
                .toList();
    }

    private Stored namedWithSource(Stored original) {
        return new Stored(
                new Phrase.Joined(":", List.of(Phrase.verbatim(source.name()), original.name())),
                original.reader());
    }

    /// Returns the volumes that only the original uses, and whose exports hold all their files.
    List<VolumeReading> deletedVolumes() {
        return source.volumes().stream()
                .filter(one -> deletes() && one.otherUsers(instance()).isEmpty())
                .filter(one -> !one.mayLoseFiles(source.server()))
                .toList();
    }

    /// Returns whether the servers would send the files with rsync, which splits hard links and
    /// drops ACLs and some extended attributes.
    boolean serversLoseMetadata() {
        var driver = target.image().definitions().pool(place().pool()).map(StoragePool::driver);
        return !instance().isVirtualMachine()
                && Capabilities.of(source.server()).instances().migratesWithRsync()
                && driver.filter(StorageCapabilities.STREAMING::contains)
                        .filter(source.driver()::equals)
                        .isEmpty();
    }

    /// Returns the mode; `AUTO` stands for the first connection that the servers can make.
    Mode mode() {
        if (options.mode() != Mode.AUTO) {
            return options.mode();
        }
        if (options.kind() == Kind.INCREMENTAL) {
            return crossesProducts() ? Mode.ARCHIVE : Mode.AUTO;
        }
        return crossesProducts()
                        || !foreignSnapshots().isEmpty()
                        || (swaps() && !volumes().isEmpty())
                        || (serversLoseMetadata() && allowsArchive())
                ? Mode.ARCHIVE
                : Mode.AUTO;
    }

    private boolean allowsArchive() {
        return !source.rules().blocksExports()
                && target.check(target.image()).importCaution(instance(), place()).isEmpty();
    }

    /// Returns where the copy will be. An earlier copy stays where it is.
    ImportTarget place() {
        var wanted = options.place();
        var member =
                earlier()
                        .map(one -> one.instance().location())
                        .filter(_ -> target.image().server().environment().serverClustered());
        return new ImportTarget(
                wanted.project(),
                wanted.name(),
                earlier().map(InstanceReading::pool).orElseGet(this::newPool),
                member.orElseGet(this::newMember));
    }

    /// Prefers the chosen member, then one that stores a volume named as an attached one. Volumes
    /// that move need a member before the instance has one.
    private String newMember() {
        var wanted = options.place();
        if (!source.volumes().isEmpty()) {
            return target.member(wanted.member());
        }
        var home = target.image().definitions().home(wanted.project(), "features.storage.volumes");
        var attached =
                instance().expandedDevices().values().stream()
                        .filter(DeviceFilters::isVolume)
                        .map(VolumeReading::name)
                        .toList();
        var holders =
                target.volumes().stream()
                        .filter(one -> one.project().equals(home) && attached.contains(one.name()))
                        .map(Entity.Volume::location)
                        .sorted();
        return Stream.concat(Stream.of(wanted.member()), holders)
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElse("");
    }

    /// Prefers the chosen pool, then one named as the original's, then that of the profiles.
    private String newPool() {
        var wanted = options.place();
        if (!wanted.pool().isEmpty()) {
            return wanted.pool();
        }
        return target.rootDisk(wanted.project(), instance().profiles())
                .map(root -> root.getValue().get("pool"))
                .filter(_ -> target.image().definitions().pool(original.pool()).isEmpty())
                .orElse(original.pool());
    }

    /// Maps the root disk's pool, and those of moving volumes that the target lacks, to the copy's.
    private Map<String, String> pools() {
        var pool = place().pool();
        var pools = new HashMap<>(Map.of(original.pool(), pool));
        source.volumes().stream()
                .filter(one -> target.image().definitions().pool(one.pool()).isEmpty())
                .forEach(one -> pools.put(one.pool(), pool));
        return pools;
    }

    /// Returns the translation with the pools. A sent volume that a profile attaches becomes the
    /// copy's own device, since the target's profile cannot know it.
    ConfigRewrite rewrite() {
        var mapped = translation.withPools(pools());
        var inherited = new HashMap<>(instance().expandedDevices());
        inherited.keySet().removeAll(instance().devices().keySet());
        inherited
                .values()
                .removeIf(device -> source.volumes().isEmpty() || !DeviceFilters.isVolume(device));
        return new ConfigRewrite(
                mapped.keys(),
                mapped.pools(),
                mapped.networks(),
                mapped.volumes(),
                mapped.devices(inherited),
                mapped.identity(),
                mapped.twin());
    }
}
