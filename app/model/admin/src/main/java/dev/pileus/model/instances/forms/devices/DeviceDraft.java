package dev.pileus.model.instances.forms.devices;

import dev.pileus.api.Instance;
import dev.pileus.api.StorageVolume;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.definitions.VolumeRequest;
import dev.pileus.model.instances.forms.ConfigForm;
import dev.pileus.model.instances.iso.IsoVolumes;
import dev.pileus.model.resources.FieldChange;
import dev.pileus.model.text.Phrase;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The input of one device's form. Keeps the options that it does not know.
///
/// @param typed the options as entered; an empty value leaves an option unset
public record DeviceDraft(ConfigForm form, DeviceKind kind, Map<String, String> typed) {
    private static final String PORTS = "\\d{1,5}([-,]\\d{1,5})*";
    private static final int LAST_PORT = 65_535;

    public DeviceDraft {
        typed = Map.copyOf(typed);
    }

    /// Returns the kinds that can be added. A new volume needs the member of an instance.
    public static List<DeviceKind> addable(ConfigForm form) {
        return Stream.of(DeviceKind.values())
                .filter(kind ->
                        switch (kind) {
                            case ROOT ->
                                    DeviceRow.of(form).stream()
                                            .noneMatch(row -> row.isRoot() && !row.isRemoved());
                            case NEW_VOLUME -> form.subject() instanceof Entity.Instance;
                            default -> true;
                        })
                .toList();
    }

    /// Begins a new device, with each required option set that has only one choice.
    public static DeviceDraft fresh(ConfigForm form, DeviceKind kind) {
        var draft = new DeviceDraft(form, kind, Map.of("type", kind.type()));
        for (var key : kind.requiredKeys().toList()) {
            var choices = new DeviceKeys(draft, List.of()).choices(key);
            if (choices.size() == 1) {
                draft = draft.with(key, choices.getFirst());
            }
        }
        return switch (kind) {
            case ROOT -> draft.with("path", "/");
            case PROXY -> draft.isOfMachine() ? draft.with("nat", "true") : draft;
            default -> draft;
        };
    }

    /// Sets an option. Another pool clears the volume, and another type all options.
    public DeviceDraft with(String key, String value) {
        var all = new HashMap<>(typed);
        if (!value.equals(get(key))) {
            if (key.equals("type")) {
                all.clear();
            } else if (key.equals("pool") && kind == DeviceKind.VOLUME) {
                all.remove("source");
            }
        }
        all.put(key, value);
        return new DeviceDraft(form, kind, all);
    }

    public String get(String key) {
        return typed.getOrDefault(key, "");
    }

    Optional<Instance> instance() {
        return form.subject() instanceof Entity.Instance(var project, var name)
                ? form.image().instance(new InstanceKey(project, name))
                : Optional.empty();
    }

    private boolean isOfMachine() {
        return instance().filter(Instance::isVirtualMachine).isPresent();
    }

    boolean isOfContainer() {
        return instance().isPresent() && !isOfMachine();
    }

    /// Returns the project that owns a feature's resources for this form.
    String home(String feature) {
        return form.image().definitions().home(form.subject().project(), feature);
    }

    /// Proposes a name that no device has.
    public String freeName() {
        var stem =
                switch (kind) {
                    case NIC -> "eth";
                    case OTHER -> "device";
                    default -> kind.type();
                };
        var numbered = Stream.iterate(0, number -> number + 1).map(number -> stem + number);
        return kind == DeviceKind.ROOT && !isTaken("root")
                ? "root"
                : numbered.filter(name -> !isTaken(name)).findFirst().orElseThrow();
    }

    private boolean isTaken(String name) {
        return DeviceRow.of(form).stream().anyMatch(row -> row.name().equals(name));
    }

    /// Returns why a new device cannot have a name.
    public Optional<Phrase> nameProblem(String name) {
        if (!name.matches("[\\w/:-][\\w./:-]{0,62}")) {
            return Optional.of(Phrase.of("devices.problem.name"));
        }
        return isTaken(name)
                ? Optional.of(Phrase.of("devices.problem.taken", name))
                : Optional.empty();
    }

    /// Returns whether all required options are set. A machine's block device has no path.
    public boolean isComplete() {
        return kind.requiredKeys()
                .filter(key -> !key.equals("path") || isOfContainer())
                .noneMatch(key -> get(key).isEmpty());
    }

    /// Returns what is wrong with the options that are set; the server checks the rest.
    public Optional<Phrase> problem() {
        return switch (kind) {
            case PROXY ->
                    addressProblem("listen")
                            .or(() -> addressProblem("connect"))
                            .or(this::natProblem);
            case HOST_PATH -> check("source", "/.*", "absolute").or(this::pathProblem);
            case NEW_VOLUME ->
                    check("source", "[^/\\s]+", "volume")
                            .or(this::pathProblem)
                            .or(this::sizeProblem);
            case VOLUME -> pathProblem();
            case ROOT -> sizeProblem();
            case NIC, GPU, OTHER -> Optional.empty();
        };
    }

    private Optional<Phrase> pathProblem() {
        return check("path", "/.+", "absolute");
    }

    private Optional<Phrase> sizeProblem() {
        return new DeviceKeys(this, List.of()).key("size").problem(get("size"));
    }

    private Optional<Phrase> addressProblem(String key) {
        boolean outOfRange =
                get(key).matches(PORTS)
                        && Stream.of(get(key).split("[-,]"))
                                .mapToInt(Integer::parseInt)
                                .anyMatch(port -> port < 1 || port > LAST_PORT);
        return outOfRange
                ? Optional.of(Phrase.of("devices.problem.address", get(key)))
                : check(key, "unix:.+|((tcp|udp):.+:)?" + PORTS, "address");
    }

    private Optional<Phrase> natProblem() {
        return usesNat() ? check("listen", ".+:.+", "nat") : Optional.empty();
    }

    private boolean usesNat() {
        return get("nat").equals("true");
    }

    private Optional<Phrase> check(String key, String pattern, String problem) {
        return get(key).isEmpty() || get(key).matches(pattern)
                ? Optional.empty()
                : Optional.of(Phrase.of("devices.problem." + problem, get(key)));
    }

    /// Returns the options for the server, with the bare ports of a proxy completed to addresses.
    public Map<String, String> options() {
        var options = new TreeMap<>(typed);
        options.values().removeIf(String::isEmpty);
        if (kind == DeviceKind.NEW_VOLUME) {
            options.remove("size");
        } else if (kind == DeviceKind.PROXY) {
            options.computeIfPresent("listen", (_, value) -> address("0.0.0.0", value));
            options.computeIfPresent(
                    "connect", (_, value) -> address(usesNat() ? "0.0.0.0" : "127.0.0.1", value));
        }
        return options;
    }

    /// Returns the change from the device as it was when this input began.
    public FieldChange change(String name) {
        var field = DeviceRow.field(name);
        return new FieldChange(field, form.draft().edited().get(field), options());
    }

    private String address(String host, String value) {
        var protocol =
                get("listen").startsWith("udp:") || get("connect").startsWith("udp:")
                        ? "udp:"
                        : "tcp:";
        return value.matches(PORTS) ? protocol + host + ":" + value : value;
    }

    /// Returns the request that creates a new volume where the instance can reach it.
    public VolumeRequest.Create volumeCreation() {
        var member =
                instance()
                        .filter(_ -> IsoVolumes.needsMember(get("pool"), form.image()))
                        .map(Instance::location)
                        .orElse("");
        return new VolumeRequest.Create(
                new Entity.Volume(
                        get("pool"), home("features.storage.volumes"), get("source"), member),
                get("size"),
                get("path").isEmpty() ? StorageVolume.BLOCK : StorageVolume.FILESYSTEM);
    }
}
