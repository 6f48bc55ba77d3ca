package dev.pileus.domain.instances.creation;

import dev.pileus.api.ApiException;
import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSource;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.api.NewInstance;
import dev.pileus.database.Reader;
import dev.pileus.domain.instances.InstanceNames;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.SnapshotsRepository;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.rules.NicNames;
import dev.pileus.domain.members.Architecture;
import dev.pileus.domain.options.SnapshotSchedule;
import dev.pileus.domain.options.VolumeSizes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// Derives a new instance's name and configuration from the request and its source.
public final class InstanceDraftFactory {
    private static final List<String> DEFAULT_PROFILES = List.of("default");

    private final ImageSource images;
    private final Architecture architecture;
    private final Supplier<UUID> ids;
    private final RandomGenerator random;
    private final NicNames nics;

    /// Creates the factory that resolves creation requests into instance drafts.
    ///
    /// @param architecture the default for instances without a source
    public InstanceDraftFactory(
            ImageSource images,
            Architecture architecture,
            Supplier<UUID> ids,
            RandomGenerator random) {
        this.images = images;
        this.architecture = architecture;
        this.ids = ids;
        this.random = random;
        this.nics = new NicNames(random);
    }

    /// Resolves a creation request into the new instance's name, configuration and source,
    /// generating a name if the request has none.
    ///
    /// @param architectures supplies the candidate architectures for an instance without a source,
    ///   best first
    InstanceDraft of(
            Reader reader,
            String project,
            NewInstance wanted,
            Supplier<List<String>> architectures) {
        var name = name(wanted);
        return switch (wanted.source().type()) {
            case "image" -> fromImage(reader, project, name, wanted);
            case "copy" -> copy(reader, project, name, wanted);
            case "none" -> fromNothing(name, wanted, architectures.get());
            default ->
                    throw new ApiException(
                            400, "Unknown source type \"%s\"".formatted(wanted.source().type()));
        };
    }

    /// Returns the requested or a generated name; 400 for an invalid name or an unsupported
    /// request.
    String name(NewInstance wanted) {
        if (!wanted.type().equals(Instance.CONTAINER)) {
            throw new ApiException(
                    400,
                    "Instances of type \"%s\" are not supported by this server"
                            .formatted(wanted.type()));
        }
        if (wanted.stateful()) {
            throw new ApiException(400, "Stateful instances are not supported by this server");
        }
        var name = wanted.name().isEmpty() ? RandomNames.next(random) : wanted.name();
        InstanceNames.check(name);
        return name;
    }

    private InstanceDraft fromImage(
            Reader reader, String project, String name, NewInstance wanted) {
        var image =
                images.find(reader, project, wanted.source())
                        .orElseThrow(() -> unknownImage(wanted.source()));
        if (!image.type().equals(Instance.CONTAINER)) {
            throw new ApiException(400, "The image is not one of a container");
        }
        var config = new TreeMap<String, String>();
        image.properties().forEach((key, value) -> config.put("image." + key, value));
        config.putAll(wanted.config());
        config.put("volatile.base_image", image.fingerprint());
        var profiles =
                Optional.ofNullable(wanted.profiles())
                        .orElse(image.profiles().isEmpty() ? DEFAULT_PROFILES : image.profiles());
        var own = own(wanted, image.architecture(), config, wanted.devices(), profiles);
        return new InstanceDraft(name, own, Optional.empty());
    }

    static ApiException unknownImage(InstanceSource source) {
        var name = source.alias().isEmpty() ? source.fingerprint() : source.alias();
        return name.isEmpty()
                ? new ApiException(400, "Image not provided for instance creation")
                : new ApiException(404, "Image \"%s\" not found".formatted(name));
    }

    private InstanceDraft fromNothing(String name, NewInstance wanted, List<String> ranked) {
        var best = ranked.isEmpty() ? architecture.word() : ranked.getFirst();
        var word = wanted.architecture().isEmpty() ? best : wanted.architecture();
        var profiles = Optional.ofNullable(wanted.profiles()).orElse(DEFAULT_PROFILES);
        var own = own(wanted, word, wanted.config(), wanted.devices(), profiles);
        return new InstanceDraft(name, own, Optional.empty());
    }

    /// Drafts a copy, which inherits from its source whatever the request does not override.
    private InstanceDraft copy(Reader reader, String project, String name, NewInstance wanted) {
        var source = wanted.source();
        var parts = source.source().split("/", 2);
        var home = source.project().isEmpty() ? project : source.project();
        var original = Instances.known(reader, home, parts[0]);
        var snapshot = parts.length > 1 ? parts[1] : "";
        var model =
                snapshot.isEmpty()
                        ? original.own()
                        : SnapshotsRepository.find(reader, original, snapshot)
                                .orElseThrow(
                                        () -> new ApiException(404, "Instance snapshot not found"))
                                .content();
        SnapshotSchedule.checkChange(model.config(), wanted.config());
        VolumeSizes.checkRootChange(
                snapshot.isEmpty() ? original.expandedDevices() : model.devices(),
                wanted.devices());
        var config = new TreeMap<String, String>();
        model.config()
                .forEach((key, value) -> {
                    if (!key.startsWith("volatile.") || key.equals("volatile.base_image")) {
                        config.put(key, value);
                    }
                });
        config.putAll(wanted.config());
        var devices = new TreeMap<>(model.devices());
        devices.putAll(wanted.devices());
        var profiles = Optional.ofNullable(wanted.profiles()).orElse(model.profiles());
        var own = own(wanted, model.architecture(), config, devices, profiles);
        return new InstanceDraft(name, own, Optional.of(original));
    }

    private InstanceUpdate own(
            NewInstance wanted,
            String word,
            Map<String, String> config,
            Map<String, Map<String, String>> devices,
            List<String> profiles) {
        var keys = new TreeMap<>(config);
        var id = ids.get().toString();
        keys.put("volatile.uuid", id);
        keys.put("volatile.uuid.generation", id);
        keys.putIfAbsent("volatile.idmap.base", "0");
        keys.values().removeIf(String::isEmpty);
        return new InstanceUpdate(
                word, keys, devices, wanted.ephemeral(), profiles, false, wanted.description(), "");
    }

    /// Generates the `volatile.NIC.hwaddr` keys for NICs without a MAC address.
    Map<String, String> addresses(Map<String, Map<String, String>> devices) {
        return nics.addresses(Map.of(), devices);
    }

    /// A requested instance that is fully resolved except for its member.
    ///
    /// @param copied the source instance, if this is a copy
    record InstanceDraft(String name, InstanceUpdate own, Optional<StoredInstance> copied) {}

    /// Generates instance names from an adjective, a cloud type and a number.
    private static final class RandomNames {
        private static final List<String> LOOKS =
                List.of(
                        "amber",
                        "ample",
                        "bright",
                        "broken",
                        "calm",
                        "drifting",
                        "early",
                        "even",
                        "fair",
                        "fleecy",
                        "golden",
                        "grey",
                        "high",
                        "idle",
                        "ivory",
                        "late",
                        "lofty",
                        "lone",
                        "low",
                        "pale",
                        "quiet",
                        "rising",
                        "rosy",
                        "silver",
                        "slow",
                        "soft",
                        "steady",
                        "still",
                        "thin",
                        "towering",
                        "wandering",
                        "white");
        private static final List<String> CLOUDS =
                List.of(
                        "altocumulus",
                        "altostratus",
                        "anvil",
                        "arcus",
                        "banner",
                        "billow",
                        "cirrocumulus",
                        "cirrostratus",
                        "cirrus",
                        "congestus",
                        "cumulonimbus",
                        "cumulus",
                        "fibratus",
                        "fractus",
                        "haze",
                        "humilis",
                        "incus",
                        "lenticularis",
                        "mamma",
                        "mist",
                        "nimbostratus",
                        "pannus",
                        "pileus",
                        "plume",
                        "scud",
                        "spissatus",
                        "stratocumulus",
                        "stratus",
                        "tuba",
                        "uncinus",
                        "velum",
                        "virga");

        private RandomNames() {}

        static String next(RandomGenerator random) {
            return LOOKS.get(random.nextInt(LOOKS.size()))
                    + "-"
                    + CLOUDS.get(random.nextInt(CLOUDS.size()))
                    + "-"
                    + random.nextInt(100);
        }
    }
}
