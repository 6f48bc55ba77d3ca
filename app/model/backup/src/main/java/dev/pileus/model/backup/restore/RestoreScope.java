package dev.pileus.model.backup.restore;

import dev.pileus.api.ClusterGroup;
import dev.pileus.api.Instance;
import dev.pileus.api.Network;
import dev.pileus.api.Profile;
import dev.pileus.api.Project;
import dev.pileus.api.StoragePool;
import dev.pileus.api.StorageVolume;
import dev.pileus.model.backup.store.BackupDefinitions;
import dev.pileus.model.backup.store.BackupDefinitions.PerMember;
import dev.pileus.model.backup.store.BackupDefinitions.Resource;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.backup.store.BackupOmission;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The archives and definitions of a backup that a selection needs, under their old names.
final class RestoreScope {
    private final BackupDefinitions saved;
    private final BackupManifest manifest;
    private final RestoreSelection selection;
    private final Map<String, List<BackupItem>> volumesByName;
    private final List<BackupItem> instances;
    private final List<BackupItem> volumes;
    private final List<BackupItem> buckets;
    private final List<Profile> profiles;

    RestoreScope(BackupManifest manifest, BackupDefinitions saved, RestoreSelection selection) {
        this.manifest = manifest;
        this.saved = saved;
        this.selection = selection;
        volumesByName =
                all(BackupItem.Kind.VOLUME).collect(Collectors.groupingBy(BackupItem::name));
        instances = all(BackupItem.Kind.INSTANCE).filter(selection::includes).toList();
        volumes =
                Stream.concat(
                                all(BackupItem.Kind.VOLUME).filter(selection::includes),
                                instances.stream().flatMap(one -> volumesOf(one).stream()))
                        .distinct()
                        .toList();
        buckets = all(BackupItem.Kind.BUCKET).filter(selection::includes).toList();
        profiles =
                saved.profiles().stream()
                        .filter(one ->
                                selection.covers(one.project())
                                        || instances.stream().anyMatch(user -> uses(user, one)))
                        .toList();
    }

    static Instance instance(BackupItem item) {
        return described(item.instance());
    }

    static StorageVolume volume(BackupItem item) {
        return described(item.volume());
    }

    private static <T> T described(@Nullable T record) {
        if (record == null) {
            throw new FailedException(Phrase.of("backup.file.malformed", BackupManifest.FILE));
        }
        return record;
    }

    BackupManifest manifest() {
        return manifest;
    }

    BackupDefinitions saved() {
        return saved;
    }

    List<BackupItem> instances() {
        return instances;
    }

    List<BackupItem> volumes() {
        return volumes;
    }

    List<BackupItem> buckets() {
        return buckets;
    }

    Stream<BackupItem> items() {
        return Stream.of(volumes, instances, buckets).flatMap(List::stream);
    }

    List<Profile> profiles() {
        return profiles;
    }

    List<BackupItem> volumesOf(BackupItem user) {
        return volumesOf(user, instance(user).expandedDevices());
    }

    /// Returns the archives of the volumes that some devices of an instance attach.
    List<BackupItem> volumesOf(BackupItem user, Map<String, Map<String, String>> devices) {
        return DeviceReferences.of(devices)
                .filter(DeviceReferences::needsVolume)
                .flatMap(device ->
                        volumesNamed(
                                home(user.project(), ProjectFeatures.VOLUMES),
                                device.pool(),
                                device.volume()))
                .filter(one -> one.member().isEmpty() || one.member().equals(user.member()))
                .distinct()
                .toList();
    }

    /// Returns the archives of a volume name, of which each member may have one.
    Stream<BackupItem> volumesNamed(String project, String pool, String name) {
        return volumesByName.getOrDefault(name, List.of()).stream()
                .filter(one -> one.project().equals(project) && one.pool().equals(pool));
    }

    List<Project> projects() {
        var used = items().map(BackupItem::project).collect(Collectors.toSet());
        return saved.projects().stream()
                .filter(one -> selection.covers(one.name()) || used.contains(one.name()))
                .toList();
    }

    List<PerMember<StoragePool>> pools() {
        var used =
                Stream.concat(items().map(BackupItem::pool), devices().map(DeviceReferences::pool))
                        .collect(Collectors.toSet());
        return saved.pools().stream()
                .filter(one ->
                        used.contains(one.definition().name())
                                || (isEverything()
                                        && one.definition().status().equals(StoragePool.CREATED)))
                .toList();
    }

    /// Returns the networks, with uplinks before the OVN networks that need them.
    List<PerMember<Network>> networks() {
        var used = devices().map(DeviceReferences::network).collect(Collectors.toSet());
        var homes = homes();
        var direct =
                saved.networks().stream()
                        .filter(one ->
                                (selection.covers(one.definition().project())
                                                && one.definition()
                                                        .status()
                                                        .equals(StoragePool.CREATED))
                                        || (homes.contains(one.definition().project())
                                                && used.contains(one.definition().name())))
                        .toList();
        var uplinks = direct.stream().map(one -> uplink(one.definition())).toList();
        return Stream.concat(
                        saved.networks().stream()
                                .filter(one ->
                                        one.definition().project().equals(Project.DEFAULT)
                                                && uplinks.contains(one.definition().name())),
                        direct.stream())
                .distinct()
                .toList();
    }

    /// Returns what NICs and networks name as their `parent`.
    Set<String> parents() {
        var ofNetworks =
                networks().stream()
                        .flatMap(one ->
                                Stream.concat(
                                        Stream.of(one.definition().config()),
                                        one.memberConfig().values().stream()));
        return Stream.concat(devices().map(DeviceReferences::keys), ofNetworks)
                .flatMap(keys -> Stream.ofNullable(keys.get("parent")))
                .collect(Collectors.toSet());
    }

    List<ClusterGroup> groups() {
        var named =
                words(
                        projects().stream()
                                .map(one ->
                                        one.config()
                                                .getOrDefault("restricted.cluster.groups", "")));
        return saved.groups().stream()
                .filter(one -> isEverything() || named.contains(one.name()))
                .toList();
    }

    /// Returns the ACLs, zones and the like of whole projects, and those that the rest refers to.
    List<Resource> resources() {
        var configs =
                Stream.of(
                        devices().map(DeviceReferences::keys),
                        networks().stream().map(one -> one.definition().config()),
                        instances.stream().map(one -> instance(one).expandedConfig()));
        var named =
                words(
                        configs.flatMap(Function.identity())
                                .flatMap(config -> config.entrySet().stream())
                                .filter(one ->
                                        one.getKey()
                                                .matches(
                                                        "security\\.acls|dns\\.zone\\..*|placement\\.group"))
                                .map(Map.Entry::getValue));
        var owners = new HashSet<>(homes());
        projects().forEach(one -> owners.add(one.name()));
        // Network integrations belong to no project.
        owners.add("");
        while (true) {
            var found =
                    saved.resources().stream()
                            .filter(one ->
                                    selection.covers(one.project())
                                            || (one.collection().size() == 1
                                                    && owners.contains(one.project())
                                                    && named.contains(
                                                            one.entry().path("name").asString(""))))
                            .toList();
            var inRules =
                    found.stream()
                            .flatMap(one ->
                                    Stream.of("source", "destination", "target_integration")
                                            .flatMap(key ->
                                                    one.entry().findValuesAsString(key).stream()));
            if (!named.addAll(words(inRules))) {
                return found;
            }
        }
    }

    /// Returns what the backup lacks of the selection, or may lack.
    List<BackupOmission> omissions() {
        return manifest.omissions().stream()
                .filter(one ->
                        switch (one.reason()) {
                            case UNREACHABLE, PARTIAL_VIEW, UNREAD -> !selection.isSingle();
                            case SETTINGS_HIDDEN -> true;
                            default -> selection.covers(one.subject().replaceFirst("/.*", ""));
                        })
                .toList();
    }

    /// Returns whether an archive or profile needs a pool.
    boolean usesPool(String name) {
        return Stream.concat(items().map(BackupItem::pool), devices().map(DeviceReferences::pool))
                .anyMatch(name::equals);
    }

    private static Set<String> words(Stream<String> lists) {
        return lists.flatMap(Pattern.compile("[,\\s$]+")::splitAsStream)
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static String uplink(Network network) {
        return network.config().getOrDefault("network", "");
    }

    boolean isEverything() {
        return selection.equals(RestoreSelection.EVERYTHING);
    }

    private Stream<BackupItem> all(BackupItem.Kind kind) {
        return manifest.items().stream().filter(one -> one.kind() == kind);
    }

    private boolean uses(BackupItem user, Profile profile) {
        return instance(user).profiles().contains(profile.name())
                && home(user.project(), ProjectFeatures.PROFILES).equals(profile.project());
    }

    private Stream<DeviceReferences> devices() {
        return Stream.concat(
                        instances.stream().map(one -> instance(one).devices()),
                        profiles.stream().map(Profile::devices))
                .flatMap(DeviceReferences::of);
    }

    /// Returns the projects that own the networks of the selection.
    private Set<String> homes() {
        return projects().stream()
                .map(one -> home(one.name(), ProjectFeatures.NETWORKS))
                .collect(Collectors.toSet());
    }

    String home(String project, String feature) {
        return saved.projects().stream()
                        .anyMatch(one -> one.name().equals(project) && one.hasOwn(feature))
                ? project
                : Project.DEFAULT;
    }
}
