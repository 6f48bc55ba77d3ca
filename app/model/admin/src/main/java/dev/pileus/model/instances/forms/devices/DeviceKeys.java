package dev.pileus.model.instances.forms.devices;

import dev.pileus.api.Network;
import dev.pileus.api.StorageVolume;
import dev.pileus.model.instances.forms.FormKey;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Describes the options of a device from the server's metadata and the cluster's resources.
///
/// @param volumes the custom volumes of the draft's pool
public record DeviceKeys(DeviceDraft draft, List<StorageVolume> volumes) {
    private static final List<String> TYPES =
            List.of(
                    "disk",
                    "infiniband",
                    "nic",
                    "none",
                    "pci",
                    "tpm",
                    "unix-block",
                    "unix-char",
                    "unix-hotplug",
                    "usb");
    private static final List<String> NIC_TYPES =
            List.of("bridged", "ipvlan", "macvlan", "p2p", "physical", "routed", "sriov");

    /// Returns whether an option decides which other options and choices exist.
    public static boolean shapesForm(String key) {
        return Set.of("type", "nictype", "gputype", "network", "pool").contains(key);
    }

    /// Returns the common options and those that are set; for a generic device, all.
    public List<FormKey> shown() {
        var set = draft.typed().keySet().stream().sorted().filter(key -> !isFixed(key));
        var generic =
                Stream.concat(
                                Stream.of("nictype").filter(_ -> draft.get("type").equals("nic")),
                                described().map(FormKey::name))
                        .filter(_ -> draft.kind() == DeviceKind.OTHER);
        return Stream.of(draft.kind().commonKeys(), generic, set)
                .flatMap(keys -> keys)
                .distinct()
                .map(this::key)
                .toList();
    }

    /// Returns the names of the described options that are not shown.
    public List<String> further() {
        var shown = shown().stream().map(FormKey::name).toList();
        return described()
                .map(FormKey::name)
                .filter(key -> !shown.contains(key) && !isFixed(key))
                .toList();
    }

    private boolean isFixed(String key) {
        return key.equals("type") || (key.equals("path") && draft.kind() == DeviceKind.ROOT);
    }

    FormKey key(String name) {
        var key =
                described()
                        .filter(one -> one.name().equals(name))
                        .findFirst()
                        .orElse(FormKey.plain(name));
        var type =
                switch (name) {
                    case "size" -> "size";
                    case "readonly", "nat" -> "bool";
                    default -> key.type();
                };
        var word =
                name.equals("source") && draft.kind() == DeviceKind.HOST_PATH ? "hostPath" : name;
        return key.shownAs(
                draft.kind().commonKeys().anyMatch(name::equals)
                        ? Phrase.of("devices.key." + word)
                        : key.title(),
                type,
                choices(name));
    }

    List<String> choices(String key) {
        return switch (key) {
            case "type" -> TYPES;
            case "nictype" -> NIC_TYPES;
            case "gputype" -> List.of("physical", "mdev", "mig", "sriov");
            case "pool" -> draft.form().image().definitions().poolNames();
            case "network" -> networks().map(Network::name).toList();
            case "source" ->
                    volumes.stream()
                            .filter(this::isAttachable)
                            .map(StorageVolume::name)
                            .distinct()
                            .sorted()
                            .toList();
            default -> List.of();
        };
    }

    private boolean isAttachable(StorageVolume volume) {
        return volume.project().equals(draft.home("features.storage.volumes"))
                && (!draft.isOfContainer() || volume.contentType().equals(StorageVolume.FILESYSTEM))
                && (volume.location().isEmpty()
                        || draft.instance().stream()
                                .allMatch(one -> one.location().equals(volume.location())));
    }

    private Stream<Network> networks() {
        var home = draft.home("features.networks");
        return draft.form().image().definitions().networks().stream()
                .filter(one -> one.managed() && one.project().equals(home));
    }

    /// Reads both layouts of the metadata: a group of `devices`, or an entity per device type.
    private Stream<FormKey> described() {
        var variant =
                switch (draft.get("type")) {
                    case "nic" -> "nic_" + nicType();
                    case "gpu" -> "gpu_" + draft.options().getOrDefault("gputype", "physical");
                    default -> draft.get("type");
                };
        var entity = "device-" + (variant.equals("usb") ? "unix-usb" : variant.replace('_', '-'));
        var metadata = draft.form().metadata();
        return Stream.concat(
                        FormKey.described(
                                metadata,
                                "devices",
                                variant.matches("unix-(char|block)") ? "unix-char-block" : variant)
                                .stream(),
                        FormKey.described(metadata, entity).stream())
                .filter(key -> !key.name().contains("*"));
    }

    private String nicType() {
        return networks()
                .filter(one -> one.name().equals(draft.get("network")))
                .map(one -> one.type().equals("bridge") ? "bridged" : one.type())
                .findFirst()
                .orElse(draft.get("nictype"));
    }
}
