package dev.pileus.model.definitions;

import dev.pileus.api.ConfigKeys;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.definitions.ConfigOptions.ConfigOption;
import dev.pileus.model.definitions.DefinitionRequest.Kind;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Decides which types and keys the wizard for a new pool or network offers on one cluster, and
/// checks the settings that are typed for all members.
///
/// @param told the server's configuration metadata; may be empty
public record DefinitionKeys(Kind kind, ConfigKeys told, ClusterImage image) {
    /// The member-specific keys that users set most often, in the order in which they are offered.
    private static final List<String> IMPORTANT =
            List.of(
                    "source",
                    "parent",
                    "bridge.external_interfaces",
                    "size",
                    "zfs.pool_name",
                    "lvm.vg_name",
                    "lvm.thinpool_name",
                    "source.wipe");

    /// Returns the network types or storage drivers to offer; the first is the one to preselect.
    public List<String> types() {
        if (kind == Kind.NETWORK) {
            return image.capabilities().networks().hasOnlyBridges()
                    ? List.of("bridge")
                    : ConfigOptions.networkTypes(told);
        }
        var local = image.capabilities().storage().localStorageDrivers();
        return image.capabilities().storage().storageDrivers().stream()
                .sorted(Comparator.comparingInt(driver -> rank(local, driver)))
                .toList();
    }

    /// Returns the keys that are the same on all members. On a standalone server that is all keys.
    public List<ConfigOption> common(String type) {
        return all(type).filter(option -> !isOfMember(option)).toList();
    }

    /// Returns the keys to ask for on each member: the important ones first, switches last.
    public List<ConfigOption> perMember(String type) {
        return all(type)
                .filter(option -> isOfMember(option) && ConfigOptions.isDefinedPerMember(type))
                .sorted(
                        Comparator.comparing(ConfigOption::isSwitch)
                                .thenComparingInt(option -> rank(IMPORTANT, option.key())))
                .toList();
    }

    /// Validates the cluster-wide settings of a new pool or network and returns the most serious
    /// fault, if any. A fault with the tone `DANGER` means that the server would refuse them.
    public Optional<Remark> check(String type, Map<String, String> settings) {
        var misplaced =
                all(type)
                        .filter(this::isOfMember)
                        .map(ConfigOption::key)
                        .filter(settings::containsKey)
                        .findFirst();
        if (misplaced.isPresent()) {
            var key =
                    ConfigOptions.isDefinedPerMember(type)
                            ? "definitions.settings.own"
                            : "definitions.settings.notAtCreation";
            return Optional.of(Remark.danger(key, misplaced.get()));
        }
        var options = common(type);
        var known = options.stream().map(ConfigOption::key).toList();
        return options.stream()
                .filter(option -> settings.containsKey(option.key()))
                .filter(option -> !option.fits(settings.getOrDefault(option.key(), "")))
                .findFirst()
                .map(option ->
                        Phrase.of("definitions.settings.type." + option.type(), option.key()))
                .or(() ->
                        settings.keySet().stream()
                                .filter(key -> !known.contains(key) && !isOpenEnded(key))
                                .findFirst()
                                .map(key -> Phrase.of("definitions.settings.unknown", key)))
                .map(text -> new Remark(Tone.CAUTION, text));
    }

    /// Returns whether a key is in a namespace with user-chosen names (`user.`, `tunnel.`,
    /// `bgp.peers.`) or sets a default for volumes (`volume.`).
    private static boolean isOpenEnded(String key) {
        return Stream.of("user.", "volume.", "tunnel.", "bgp.peers.").anyMatch(key::startsWith);
    }

    private boolean isOfMember(ConfigOption option) {
        return option.perMember() && !image.members().isEmpty();
    }

    private Stream<ConfigOption> all(String type) {
        var server = image.capabilities();
        return ConfigOptions.of(told, kind.command, type).stream()
                .filter(option ->
                        server.storage().usesRsync() || !option.key().startsWith("rsync."))
                .filter(option ->
                        server.storage().wipesPoolSources() || !option.key().equals("source.wipe"));
    }

    private static int rank(List<String> order, String name) {
        return order.contains(name) ? order.indexOf(name) : order.size();
    }
}
