package dev.pileus.model.instances.forms;

import dev.pileus.base.Subnet;
import dev.pileus.model.definitions.ConfigOptions.ConfigOption;
import dev.pileus.model.definitions.DefinitionKeys;
import dev.pileus.model.definitions.DefinitionRequest;
import dev.pileus.model.definitions.DefinitionRequest.Kind;
import dev.pileus.model.definitions.DefinitionRequest.Share;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The fields of a new pool or network, which are the common keys of its configuration form.
///
/// @param type the driver of a pool, or the type of a network
public record CreationForm(DefinitionKeys keys, String type) {
    private static final Subnet UNIQUE_LOCAL = Subnet.of("fc00::/7");

    /// Returns the common keys that the server has for the type, without the member-specific ones.
    public List<FormKey> fields() {
        var options = new HashMap<String, ConfigOption>();
        keys.common(type).forEach(option -> options.put(option.key(), option));
        var fields = new ArrayList<FormKey>();
        for (var common :
                CommonKey.of(
                        keys.kind() == Kind.POOL
                                ? FormTarget.Scope.STORAGE
                                : FormTarget.Scope.NETWORK)) {
            var option = options.get(common.name());
            if (option != null) {
                fields.add(common.refine(FormKey.of(option)));
            }
        }
        return fields;
    }

    /// Returns what applies while a field is empty, which may depend on the other settings.
    public static Phrase placeholder(FormKey key, Map<String, String> settings) {
        if (key.name().matches("ipv[46]\\.nat")) {
            var address = settings.getOrDefault(key.name().replace("nat", "address"), "auto");
            return key.shown(String.valueOf(address.equals("auto") || isPrivate(address)));
        }
        if (key.name().matches("ipv[46]\\.address")) {
            return Phrase.verbatim("auto");
        }
        if (key.name().equals("ipv4.dhcp")) {
            return key.shown("true");
        }
        return key.usual().matches("[\\w.]+")
                ? key.shown(key.usual())
                : Phrase.of("forms.origin.default");
    }

    /// Returns the cluster-wide settings to send. A bridge with an external interface gets no
    /// subnet that was not asked for, since its DHCP server would answer on that interface's LAN. A
    /// private subnet gets NAT, which servers turn on only for a subnet that they have chosen.
    ///
    /// @param members the settings of each member
    public Map<String, String> completed(
            Map<String, String> common, Collection<Map<String, String>> members) {
        boolean joinsLan =
                Stream.concat(Stream.of(common), members.stream())
                        .anyMatch(own ->
                                !own.getOrDefault("bridge.external_interfaces", "").isBlank());
        var settings = new TreeMap<>(common);
        if (type.equals("bridge") && joinsLan && !"fan".equals(common.get("bridge.mode"))) {
            for (var family : List.of("ipv4.", "ipv6.")) {
                if (common.keySet().stream().noneMatch(key -> key.startsWith(family))) {
                    settings.put(family + "address", "none");
                }
            }
        }
        for (var family : List.of("ipv4.", "ipv6.")) {
            if (type.matches("bridge|ovn")
                    && isPrivate(common.getOrDefault(family + "address", ""))) {
                settings.putIfAbsent(family + "nat", "true");
            }
        }
        return settings;
    }

    private static boolean isPrivate(String address) {
        return Subnet.parsePadded(address)
                .map(Subnet::address)
                .filter(ip -> ip.isSiteLocalAddress() || UNIQUE_LOCAL.contains(ip))
                .isPresent();
    }

    /// Returns the most serious fault of the cluster-wide settings. The tone `DANGER` means that
    /// they must not be sent.
    public Optional<Remark> check(Map<String, String> settings) {
        for (var key : fields()) {
            var problem = key.problem(settings.getOrDefault(key.name(), ""));
            if (problem.isPresent()) {
                return Optional.of(
                        new Remark(
                                Tone.DANGER,
                                Phrase.of("forms.problem", key.title(), problem.get())));
            }
        }
        return keys.check(type, settings).or(() -> rangeOutsideSubnet(settings));
    }

    private static Optional<Remark> rangeOutsideSubnet(Map<String, String> settings) {
        var ranges = settings.getOrDefault("ipv4.dhcp.ranges", "");
        var ends = List.of(ranges.split("[\\s,-]+"));
        return Subnet.parsePadded(settings.getOrDefault("ipv4.address", ""))
                .filter(subnet -> !ranges.isEmpty() && !ends.stream().allMatch(subnet::contains))
                .map(subnet ->
                        new Remark(
                                Tone.CAUTION,
                                Phrase.of("forms.problem.outside", subnet.toString())));
    }

    /// Returns the input for creating an unfinished pool or network anew, after its deletion. What
    /// was not entered in this console comes from the members. Consent to wipe a disk is dropped.
    public DefinitionRequest restart(DefinitionRequest entered, Map<String, Share> shares) {
        var own = keys.perMember(type).stream().map(ConfigOption::key).toList();
        var common = new TreeMap<>(entered.config());
        var members = new TreeMap<String, Map<String, String>>();
        shares.forEach((member, share) -> members.put(member, asEntered(share)));
        if (common.isEmpty()) {
            members.values().forEach(common::putAll);
            common.keySet().removeIf(key -> own.contains(key) || FormCatalog.isInternal(key));
        }
        entered.members().forEach((member, values) -> members.put(member, new TreeMap<>(values)));
        for (var values : members.values()) {
            values.keySet().retainAll(own);
            values.remove("source.wipe");
        }
        common.remove("source.wipe");
        return new DefinitionRequest(
                entered.kind(),
                entered.project(),
                entered.name(),
                type,
                entered.description(),
                common,
                members,
                false,
                List.of());
    }

    /// Returns a member's settings with the source that it was given, which storage drivers
    /// replace.
    private static Map<String, String> asEntered(Share share) {
        var config = new TreeMap<>(share.config());
        if (share.isCreated()) {
            config.replace("source", config.getOrDefault("volatile.initial_source", ""));
        }
        return config;
    }
}
