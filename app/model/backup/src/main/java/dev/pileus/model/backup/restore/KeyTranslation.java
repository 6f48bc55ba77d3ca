package dev.pileus.model.backup.restore;

import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.instances.forms.FormKey;
import dev.pileus.model.settings.KeyTemplates;
import dev.pileus.model.text.Remark;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Adapts configuration keys of one product, or of one version of LXD, to another, which refuses
/// keys that it does not know.
///
/// @param known the target's keys by entity, such as `instance` or `network_bridge`. The keys of
///   other entities are kept
/// @param guestApi the target's word for the guest API; empty if nothing is translated
public record KeyTranslation(
        Map<String, Set<String>> known, String guestApi, FirmwareKeys firmware) {
    public static final KeyTranslation NONE =
            new KeyTranslation(Map.of(), "", FirmwareKeys.SWITCHES);

    private static final String INSTANCE = "instance";

    /// Matches volatile keys of the instance that only some servers have: the link to snapshots of
    /// its volumes, a pending reset of its firmware variables, and the owners and PCI slots of its
    /// devices. A guest names its network interfaces by their slots.
    private static final Pattern PORTABLE_IF_LISTED =
            Pattern.compile(
                    "volatile\\.(attached_volumes|apply_nvram|bus\\.mode|.+\\.(bus|devlxd\\.owner))");

    /// Matches keys that servers accept although their metadata may lack them.
    private static final Pattern UNLISTED =
            Pattern.compile("(user|image|environment|volume|limits\\.kernel)\\..+");

    /// Matches the volatile keys that belong to the instance and its files rather than to its host.
    private static final Pattern PORTABLE =
            Pattern.compile(
                    "volatile\\.(uuid|base_image|apply_template|cloud-init\\.instance-id|idmap\\.\\w+"
                            + "|last_state\\.idmap|(?!.*last_state).+\\.(hwaddr|name|apply_quota))");

    public KeyTranslation {
        known = Map.copyOf(known);
    }

    /// Reads the keys that a target knows; blocks.
    public static KeyTranslation read(ServerApi server, ClusterImage image) {
        var metadata = server.server().configKeys(image.server());
        var known = new HashMap<String, Set<String>>();
        for (var entity : metadata.configs().keySet()) {
            known.put(
                    entity.replace('-', '_'),
                    FormKey.described(metadata, entity).stream()
                            .map(FormKey::name)
                            .collect(Collectors.toSet()));
        }
        return new KeyTranslation(
                known,
                image.capabilities().instances().guestApiName(),
                FirmwareKeys.of(image.server()));
    }

    /// Works as [#read] for what comes from another product. Between versions of LXD, which add and
    /// remove keys of instances, translates only those. Otherwise reads nothing.
    public static KeyTranslation from(
            String product, String version, ServerApi server, ClusterImage image) {
        var target = image.server().environment();
        if (!product.equals(target.server())) {
            return read(server, image);
        }
        if (!image.capabilities().instances().changesInstanceKeys()
                || version.equals(target.serverVersion())) {
            return NONE;
        }
        var all = read(server, image);
        var known = new HashMap<>(all.known);
        known.keySet().retainAll(Set.of(INSTANCE));
        return new KeyTranslation(known, all.guestApi, all.firmware);
    }

    /// Returns a mutable copy with the keys under the target's names, and without those that it
    /// lacks.
    Map<String, String> apply(String entity, Map<String, String> config) {
        var result = new TreeMap<String, String>();
        withFirmware(config)
                .forEach((key, value) ->
                        translate(entity, key).ifPresent(name -> result.put(name, value)));
        return result;
    }

    /// Returns the sorted keys of the settings that [#apply] drops.
    public List<String> dropped(String entity, Map<String, String> config) {
        return withFirmware(config).keySet().stream()
                .filter(key -> !key.startsWith("volatile.") && translate(entity, key).isEmpty())
                .sorted()
                .toList();
    }

    /// Returns whether the target takes these settings of an instance as they are.
    public boolean keeps(Map<String, String> config) {
        var result = apply(INSTANCE, config);
        return config.keySet().stream()
                .allMatch(key -> key.startsWith("volatile.") || result.containsKey(key));
    }

    /// Warns of the settings that [#apply] drops.
    Optional<Remark> losses(String subject, String entity, Map<String, String> config) {
        var lost = dropped(entity, config);
        return lost.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Remark.caution("restore.check.keys", subject, String.join(", ", lost)));
    }

    private Map<String, String> withFirmware(Map<String, String> config) {
        return guestApi.isEmpty() ? config : firmware.translate(config);
    }

    private Optional<String> translate(String entity, String key) {
        if (guestApi.isEmpty() || UNLISTED.matcher(key).matches()) {
            return Optional.of(key);
        }
        if (key.startsWith("volatile.")) {
            boolean listed = PORTABLE_IF_LISTED.matcher(key).matches() && lists(entity, key);
            return Optional.of(key).filter(_ -> listed || PORTABLE.matcher(key).matches());
        }
        var name =
                key.replaceFirst("^security\\.(devlxd|guestapi)", "security." + guestApi)
                        .replace("syscalls.blacklist", "syscalls.deny")
                        .replace("syscalls.whitelist", "syscalls.allow");
        return Optional.of(name)
                .filter(_ -> !firmware.lacks(name))
                .filter(_ -> !known.containsKey(entity) || lists(entity, name));
    }

    private boolean lists(String entity, String key) {
        var keys = known.getOrDefault(entity, Set.of());
        return keys.contains(key) || keys.stream().anyMatch(one -> fits(key, one));
    }

    private static boolean fits(String name, String template) {
        return template.endsWith(".*")
                ? name.startsWith(template.substring(0, template.length() - 1))
                : KeyTemplates.fits(name, template);
    }
}
