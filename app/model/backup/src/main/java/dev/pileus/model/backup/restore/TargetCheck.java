package dev.pileus.model.backup.restore;

import dev.pileus.api.Instance;
import dev.pileus.api.MemberState;
import dev.pileus.api.Project;
import dev.pileus.api.StoragePool;
import dev.pileus.api.StorageVolume;
import dev.pileus.client.ServerApi;
import dev.pileus.model.archives.ImportPlan;
import dev.pileus.model.backup.restore.ImportLimits.Content;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.state.Availability;
import dev.pileus.model.definitions.PoolVolumes;
import dev.pileus.model.definitions.VolumeChange;
import dev.pileus.model.forecast.ProcessorArchitectures;
import dev.pileus.model.instances.files.InstanceNameRule;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks whether a cluster can take instances and volumes from elsewhere, without asking a server.
/// Each one that passes counts against the next. A remark with the tone `DANGER` is an obstacle;
/// the others are cautions. Not thread-safe.
public final class TargetCheck {
    /// The bytes that something needs for certain, and at worst.
    private record Need(long least, long most) {
        Need plus(Need other) {
            return new Need(least + other.least(), most + other.most());
        }
    }

    /// A pool on one member, or on all if the member is empty.
    private record Place(String pool, String member) {}

    private final ClusterImage image;
    private final ClusterDefinitions definitions;
    private final Set<Entity.Volume> volumes;
    private final AddressConflicts addresses;
    private final ExternalDisks disks = new ExternalDisks();
    private final Availability.Lookup availability;
    private final Set<String> online;
    private final Map<String, List<ExpandedInstance>> byProject = new HashMap<>();
    private final Map<Place, Need> reserved = new HashMap<>();
    private final Map<String, MemberState.Usage> standalonePools;

    /// Creates the check of one plan.
    ///
    /// @param definitions those that the cluster will have by then
    /// @param volumes from [#volumes]
    /// @param space from [#standaloneSpace]
    public TargetCheck(
            ClusterImage image,
            ClusterDefinitions definitions,
            Set<Entity.Volume> volumes,
            Map<String, MemberState.Usage> space) {
        this.image = image;
        this.definitions = definitions;
        this.volumes = new HashSet<>(volumes);
        standalonePools = Map.copyOf(space);
        addresses = new AddressConflicts(definitions);
        availability = new Availability.Lookup(image);
        online = Set.copyOf(ImportPlan.members(image));
        var present = image.instances().stream().map(ExpandedInstance::of).toList();
        present.forEach(this::count);
        present.forEach(disks::add);
    }

    /// Lists the custom volumes of a cluster; blocks. Only those of one cluster member have a
    /// location.
    public static Set<Entity.Volume> volumes(ServerApi server, ClusterImage image) {
        var all = new HashSet<Entity.Volume>();
        for (var pool : ImportPlan.pools(image, true)) {
            boolean local = isPerMember(image, image.definitions(), pool);
            new PoolVolumes(server, image)
                    .custom(pool)
                    .forEach(one ->
                            all.add(
                                    new Entity.Volume(
                                            pool,
                                            one.project(),
                                            one.name(),
                                            local ? one.location() : "")));
        }
        return all;
    }

    /// Reads the space of a standalone server's pools, which its image lacks; blocks. Empty for a
    /// cluster.
    public static Map<String, MemberState.Usage> standaloneSpace(
            ServerApi server, ClusterImage image) {
        return ImportPlan.pools(image, true).stream()
                .filter(_ -> image.members().isEmpty())
                .collect(
                        Collectors.toMap(
                                pool -> pool,
                                pool -> server.storagePools().usage("", pool).space()));
    }

    static boolean isPerMember(ClusterImage image, ClusterDefinitions definitions, String pool) {
        return !image.members().isEmpty()
                && definitions
                        .pool(pool)
                        .filter(image.capabilities().storage()::isShared)
                        .isEmpty();
    }

    static boolean isObstacle(Remark remark) {
        return remark.tone() == Tone.DANGER;
    }

    /// Checks an instance.
    ///
    /// @param bytes what it needs at least
    public List<Remark> add(
            Instance source, ImportTarget target, ConfigRewrite rewrite, long bytes) {
        return add(source, target, rewrite, bytes, Content.of(bytes, 0, 0, false));
    }

    /// Checks an instance that arrives as an archive of `bytes`.
    public List<Remark> add(
            Instance source,
            ImportTarget target,
            ConfigRewrite rewrite,
            long bytes,
            Content content) {
        var found = new ArrayList<Remark>();
        var instance = ExpandedInstance.of(source, target, rewrite, definitions);
        InstanceNameRule.problem(image, target.project(), target.name())
                .ifPresent(why -> found.add(new Remark(Tone.DANGER, why)));
        found.addAll(Planner.refusals(target.creating(target.instance()), image));
        var need = need(target, source.isVirtualMachine(), bytes, content);
        checkPlace(target, need, found);
        limits(target)
                .ifPresent(pool ->
                        found.addAll(
                                pool.ofInstance(
                                        target.key().title(),
                                        source.isVirtualMachine(),
                                        instance.devices(),
                                        content)));
        checkHost(source, target.member(), found);
        var home = definitions.home(target.project(), ProjectFeatures.PROFILES);
        source.profiles().stream()
                .filter(name -> definitions.profile(home, name).isEmpty())
                .forEach(name -> found.add(Remark.danger("restore.check.profile", name)));
        DeviceReferences.of(instance.devices())
                .forEach(device -> checkDevice(device, target).ifPresent(found::add));
        definitions
                .project(target.project())
                .ifPresent(project -> checkProject(project, instance, target, found));
        rewrite.keys()
                .losses(target.key().title(), "instance", source.config())
                .ifPresent(found::add);
        found.addAll(disks.of(instance));
        found.addAll(addresses.of(instance));
        found.addAll(addresses.outsideSubnets(instance));
        if (found.stream().noneMatch(TargetCheck::isObstacle)) {
            count(instance);
            reserved.merge(place(target.pool(), target.member()), need, Need::plus);
        }
        return found;
    }

    /// Warns that the server may refuse an archive in a project that would admit the instance.
    public Optional<Remark> importCaution(Instance source, ImportTarget target) {
        return definitions
                .project(target.project())
                .flatMap(project ->
                        new ProjectAdmission(project).importCaution(source, image.capabilities()));
    }

    /// Checks a custom volume.
    public List<Remark> addVolume(StorageVolume source, ImportTarget target, long bytes) {
        return addVolume(source, target, bytes, Content.of(bytes, 0, 0, false));
    }

    /// Checks a custom volume that arrives as an archive of `bytes`.
    public List<Remark> addVolume(
            StorageVolume source, ImportTarget target, long bytes, Content content) {
        var found = new ArrayList<Remark>();
        var volume = volume(target.pool(), target.name(), target);
        if (volumes.contains(volume)) {
            found.add(Remark.danger("definitions.name.taken", target.name()));
        }
        if (!source.hasFiles() && !image.capabilities().storage().hasBlockVolumes()) {
            found.add(Remark.danger("restore.check.block"));
        }
        if (source.contentType().equals(StorageVolume.ISO) && !target.nameFitsHeader()) {
            found.add(Remark.danger("restore.check.isoName"));
        }
        found.addAll(Planner.refusals(target.creating(volume), image));
        var need = need(target, !source.hasFiles(), bytes, content);
        checkPlace(target, need, found);
        limits(target)
                .filter(_ -> source.hasFiles())
                .flatMap(pool -> pool.quota(target.key().title(), source.config(), content))
                .ifPresent(found::add);
        if (found.stream().noneMatch(TargetCheck::isObstacle)) {
            volumes.add(volume);
            reserved.merge(place(target.pool(), target.member()), need, Need::plus);
        }
        return found;
    }

    /// Warns of the volumes of this name that other members have in the same pool and project.
    public Optional<Remark> namesakeCaution(ImportTarget target) {
        var own = volume(target.pool(), target.name(), target);
        var members =
                volumes.stream()
                        .filter(other -> other.pool().equals(own.pool()) && !other.equals(own))
                        .filter(other -> other.project().equals(own.project()))
                        .filter(other -> other.name().equals(own.name()))
                        .map(Entity.Volume::location)
                        .sorted()
                        .collect(Collectors.joining(", "));
        var title = own.pool() + "/" + own.name();
        return members.isEmpty()
                ? Optional.empty()
                : Optional.of(Remark.caution(RestoreNamesakes.ON_OTHER_MEMBER, title, members));
    }

    boolean hasVolume(String pool, String name, ImportTarget user) {
        return volumes.contains(volume(pool, name, user));
    }

    private Optional<ImportLimits> limits(ImportTarget target) {
        return definitions
                .pool(target.pool())
                .map(pool -> new ImportLimits(image.capabilities(), pool));
    }

    private Need need(ImportTarget target, boolean isBlock, long bytes, Content content) {
        boolean full = limits(target).filter(pool -> pool.storesEveryByte(isBlock)).isPresent();
        return new Need(full ? content.least() : Math.min(bytes, content.least()), content.most());
    }

    private void count(ExpandedInstance instance) {
        addresses.add(instance);
        byProject.computeIfAbsent(instance.key().project(), _ -> new ArrayList<>()).add(instance);
    }

    private void checkPlace(ImportTarget target, Need need, List<Remark> found) {
        if (definitions.project(target.project()).isEmpty()) {
            found.add(Remark.danger("restore.check.project", target.project()));
        }
        if (!target.member().isEmpty() && !online.contains(target.member())) {
            found.add(Remark.danger("exports.import.away", target.member()));
        }
        if (definitions
                        .pool(target.pool())
                        .filter(pool -> pool.status().equals(StoragePool.CREATED))
                        .isEmpty()
                || availability.ofPool(target.member(), target.pool())
                        == Availability.State.UNAVAILABLE) {
            found.add(Remark.danger("restore.check.pool", target.pool()));
        } else if (image.definitions().pool(target.pool()).isPresent()) {
            checkRoom(place(target.pool(), target.member()), need).ifPresent(found::add);
        }
    }

    private Optional<Remark> checkRoom(Place place, Need need) {
        var name = VolumeChange.place(place.pool(), place.member());
        var members =
                place.member().isEmpty()
                        ? image.members().stream()
                        : image.member(place.member()).stream();
        var space =
                Stream.concat(
                                Stream.of(standalonePools),
                                members.flatMap(one -> one.load().stream())
                                        .map(MemberImage.MemberLoad::pools))
                        .flatMap(pools -> Stream.ofNullable(pools.get(place.pool())))
                        .filter(usage -> usage.total() > 0)
                        .findFirst();
        if (space.isEmpty()) {
            return Optional.of(Remark.caution("restore.check.roomUnknown", name));
        }
        long free = space.get().total() - space.get().used();
        var needed = reserved.getOrDefault(place, new Need(0, 0)).plus(need);
        if (needed.least() > free) {
            return Optional.of(
                    Remark.danger(
                            "restore.check.room",
                            name,
                            new Phrase.Bytes(free),
                            new Phrase.Bytes(needed.least())));
        }
        return Optional.of(Remark.caution("restore.check.roomTight", name))
                .filter(_ -> needed.most() > free);
    }

    private void checkHost(Instance source, String member, List<Remark> found) {
        var host = image.server().environment();
        var architecture =
                image.member(member)
                        .map(one -> one.member().architecture())
                        .orElse(host.kernelArchitecture());
        if (!ProcessorArchitectures.runs(architecture, source.architecture())) {
            found.add(Remark.danger("plan.start.architecture", source.architecture()));
        }
        boolean answers = member.isEmpty() || member.equals(host.serverName());
        boolean lacksQemu =
                Availability.lacksQemu(image, member)
                        || (answers && !host.driver().isEmpty() && !host.driver().contains("qemu"))
                        || image.warnings().stream()
                                .anyMatch(one ->
                                        one.location().equals(member)
                                                && one.type()
                                                        .equals("Instance type not operational")
                                                && !one.status().equals("resolved"));
        if (source.isVirtualMachine()
                && (lacksQemu || !image.capabilities().instances().runsVirtualMachines())) {
            found.add(Remark.danger("plan.start.qemu"));
        }
    }

    private Optional<Remark> checkDevice(DeviceReferences device, ImportTarget target) {
        var network = device.get("network");
        if (!network.isEmpty()
                && definitions
                        .network(
                                definitions.home(target.project(), ProjectFeatures.NETWORKS),
                                network)
                        .isEmpty()) {
            return Optional.of(Remark.danger("restore.check.network", network));
        }
        if (device.needsVolume() && !hasVolume(device.pool(), device.volume(), target)) {
            return Optional.of(
                    Remark.danger(
                            "restore.check.volume",
                            device.volume(),
                            VolumeChange.place(device.pool(), target.member())));
        }

        return Optional.empty();
    }

    private void checkProject(
            Project project, ExpandedInstance instance, ImportTarget target, List<Remark> found) {
        var admission = new ProjectAdmission(project);
        var all = new ArrayList<>(byProject.getOrDefault(project.name(), List.of()));
        all.add(instance);
        var groups =
                image.member(target.member()).map(one -> one.member().groups()).orElse(List.of());
        Stream.concat(admission.exceeded(all), admission.violated(instance, target.pool(), groups))
                .forEach(key ->
                        found.add(Remark.danger("restore.check.constraint", project.name(), key)));
    }

    private Entity.Volume volume(String pool, String name, ImportTarget user) {
        return new Entity.Volume(
                pool,
                definitions.home(user.project(), ProjectFeatures.VOLUMES),
                name,
                place(pool, user.member()).member());
    }

    private Place place(String pool, String member) {
        return new Place(pool, isPerMember(image, definitions, pool) ? member : "");
    }
}
