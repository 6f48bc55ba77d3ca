package dev.pileus.domain.backups;

import dev.pileus.api.ApiException;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.options.SnapshotSchedule;
import dev.pileus.domain.options.VolumeSizes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The overrides of name, pool, config and devices with which an instance is imported from a
/// backup. An empty value removes its key.
///
/// @param name empty for the archived name
/// @param pool empty for the archived pool, or that of the profiles if this server lacks it
/// @param target a member, `@GROUP`, or empty
public record ImportOptions(
        String name,
        String pool,
        String target,
        Map<String, String> config,
        Map<String, Map<String, String>> devices) {
    public ImportOptions {
        config = Map.copyOf(config);
        devices = Map.copyOf(devices);
    }

    /// Parses the overrides as the stock client sends them, separated by spaces.
    ///
    /// @param config entries of the form `KEY=VALUE`
    /// @param devices entries of the form `DEVICE,KEY=VALUE`
    /// @throws ApiException 400 for an entry of another form
    public static ImportOptions parse(
            String name, String pool, String target, String config, String devices) {
        var keys = new TreeMap<String, String>();
        for (var entry : entries(config, "([^=]+)=(.*)", "config <key>=<value>")) {
            keys.put(entry.group(1), entry.group(2));
        }
        var changed = new TreeMap<String, Map<String, String>>();
        for (var entry :
                entries(devices, "([^,=]+),([^=]+)=(.*)", "device <device>,<key>=<value>")) {
            changed.computeIfAbsent(entry.group(1), _ -> new TreeMap<>())
                    .put(entry.group(2), entry.group(3));
        }
        return new ImportOptions(name, pool, target, keys, changed);
    }

    private static List<Matcher> entries(String text, String shape, String form) {
        var entries = new ArrayList<Matcher>();
        for (var word : text.isBlank() ? new String[0] : text.strip().split(" +", -1)) {
            var entry = Pattern.compile(shape).matcher(word);
            if (!entry.matches()) {
                throw new ApiException(
                        400,
                        "Failed to parse %s: \"%s\". A value cannot contain spaces"
                                .formatted(form, word));
            }
            entries.add(entry);
        }
        return entries;
    }

    /// Applies the overrides to the instance.
    ///
    /// @param expanded its archived devices, including those of its profiles
    InstanceUpdate applyTo(InstanceUpdate own, Map<String, Map<String, String>> expanded) {
        SnapshotSchedule.checkChange(own.config(), config);
        var keys = new TreeMap<>(own.config());
        keys.putAll(config);
        var all = new TreeMap<>(own.devices());
        devices.forEach((device, changes) -> {
            var before = all.getOrDefault(device, expanded.getOrDefault(device, Map.of()));
            var after = changed(before, changes);
            VolumeSizes.checkRootChange(Map.of(device, before), Map.of(device, after));
            all.put(device, after);
        });
        return own.withConfig(Options.present(keys)).withDevices(all);
    }

    /// Applies the import overrides to an archived snapshot, but only those that remove a config
    /// key or change a device that the snapshot has. These adapt it to this server.
    InstanceUpdate applyToSnapshot(InstanceUpdate own) {
        var keys = Options.without(own.config(), key -> "".equals(config.get(key)));
        var all = new TreeMap<>(own.devices());
        all.replaceAll((device, before) -> changed(before, devices.getOrDefault(device, Map.of())));
        return own.withConfig(keys).withDevices(all);
    }

    /// Returns a device's config with the overrides applied. A device whose type changes keeps none
    /// of its old keys.
    private static Map<String, String> changed(
            Map<String, String> before, Map<String, String> changes) {
        var type = before.getOrDefault("type", "");
        var keys =
                new TreeMap<>(
                        changes.getOrDefault("type", type).equals(type)
                                ? before
                                : Map.<String, String>of());
        keys.putAll(changes);
        return Options.present(keys);
    }
}
