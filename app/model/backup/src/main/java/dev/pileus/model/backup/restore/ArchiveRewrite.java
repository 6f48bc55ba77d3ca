package dev.pileus.model.backup.restore;

import dev.pileus.api.Instance;
import dev.pileus.api.yaml.YamlException;
import dev.pileus.api.yaml.YamlNode;
import dev.pileus.api.yaml.YamlReader;
import dev.pileus.api.yaml.YamlWriter;
import dev.pileus.client.BackupCalls;
import dev.pileus.model.archives.ArchiveConversion;
import dev.pileus.model.archives.ArchiveSource;
import dev.pileus.model.archives.ArchiveTransfer;
import dev.pileus.model.archives.InstanceOverrides;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/// Changes the configuration in the archive of an instance or volume while it is uploaded. The
/// servers' override headers cannot do that: LXD 5.0 has none, and those of Incus neither remove a
/// key nor reach snapshots. Root disks are left to the header for the pool.
///
/// @param overrides apply to the instance after `rewrite`, but not to its snapshots
/// @param now expiry dates up to this time are cleared, or the server would delete those snapshots
/// @param replacement supplies all keys and devices of the instance and its snapshots, which lose
///   their profiles
record ArchiveRewrite(
        ConfigRewrite rewrite,
        InstanceOverrides overrides,
        Instant now,
        Optional<Instance> replacement) {
    ArchiveRewrite(ConfigRewrite rewrite, InstanceOverrides overrides, Instant now) {
        this(rewrite, overrides, now, Optional.empty());
    }

    /// Returns the writer of an archive, which sends the file's own bytes if nothing in it changes.
    ///
    /// @param progress receives the number of bytes read from the file
    BackupCalls.ArchiveWriter writer(ArchiveSource file, LongConsumer progress) {
        if (changes(file)) {
            return ArchiveConversion.writer(file, progress, this::edit);
        }
        return upload -> {
            try (var bytes = file.open()) {
                ArchiveTransfer.reporting(bytes, progress).transferTo(upload);
            }
        };
    }

    /// Returns the writer of a volume's archive whose index has the given name. Servers use that
    /// name if the request has none.
    BackupCalls.ArchiveWriter renamingWriter(
            ArchiveSource file, String name, LongConsumer progress) {
        return ArchiveConversion.writer(file, progress, text -> renamed(edit(text), name));
    }

    private static String renamed(String index, String name) {
        var fields = new LinkedHashMap<String, Object>(YamlReader.read(index).entries());
        fields.put("name", name);
        return YamlWriter.write(fields);
    }

    /// Decides by the index, which is the first entry and repeats the configuration.
    private boolean changes(ArchiveSource file) {
        var unchanged = new ArchiveRewrite(ConfigRewrite.NONE, InstanceOverrides.NONE, now);
        var snapshots = ArchiveSnapshots.read(file, now);
        if (snapshots.isEmpty() && equals(unchanged)) {
            return false;
        }
        try {
            var index = ArchiveConversion.index(file);
            if (index.lines().noneMatch("config:"::equals)) {
                return !equals(unchanged);
            }
            return snapshots.filter(one -> !one.expired().isEmpty()).isPresent()
                    || index.lines().anyMatch("  version: 2"::equals)
                    || (!rewrite.keys().equals(KeyTranslation.NONE)
                            && ArchiveConversion.isOfNewerLxd(file))
                    || index.contains(ConfigRewrite.BACKUP_MARKS)
                    || !edit(index).equals(unchanged.edit(index));
        } catch (IOException unreadable) {
            throw new FailedException(
                    Phrase.of(
                            "exports.file.unreadable",
                            file.name(),
                            ArchiveTransfer.reason(unreadable)));
        }
    }

    /// Edits the text of `index.yaml` or `backup.yaml`.
    String edit(String text) {
        try {
            var unexpired =
                    YamlWriter.write(ArchiveSnapshots.unexpired(YamlReader.read(text), now));
            return YamlWriter.write(document(YamlReader.read(unexpired)));
        } catch (YamlException invalid) {
            throw new FailedException(Phrase.of("restore.import.invalid", ErrorTexts.of(invalid)));
        }
    }

    private Map<String, Object> document(YamlNode document) {
        var result = new LinkedHashMap<String, Object>();
        boolean isMachine = document.get("container").get("type").text().equals("virtual-machine");
        document.entries()
                .forEach((key, value) ->
                        result.put(
                                key,
                                switch (key) {
                                    case "config" -> value.isMap() ? document(value) : value;
                                    case "container", "instance" ->
                                            instance(value, isMachine, overrides);
                                    case "snapshots" ->
                                            value.items().stream()
                                                    .map(one ->
                                                            instance(
                                                                    one,
                                                                    isMachine,
                                                                    InstanceOverrides.NONE))
                                                    .toList();
                                    default -> value;
                                }));
        return result;
    }

    private Object instance(YamlNode described, boolean isMachine, InstanceOverrides own) {
        if (!described.isMap()) {
            return described;
        }
        var devices = new TreeMap<String, Map<String, String>>();
        described
                .get("devices")
                .entries()
                .forEach((name, device) -> devices.put(name, texts(device)));
        devices.replaceAll(
                (_, keys) -> new DeviceReferences(keys).isRoot() ? keys : rewrite.device(keys));
        rewrite.added().forEach(devices::putIfAbsent);
        var result = new LinkedHashMap<String, Object>(described.entries());
        var config = texts(described.get("config"));
        var expanded = texts(described.get("expanded_config"));
        result.put(
                "config", own.applyToConfig(rewrite.config(config, isMachine ? expanded : config)));
        result.put("devices", own.applyToDevices(devices));
        replacement.ifPresent(other -> {
            result.putAll(Map.of("config", other.config(), "expanded_config", other.config()));
            result.putAll(Map.of("devices", other.devices(), "expanded_devices", other.devices()));
            result.putAll(Map.of("profiles", List.of(), "ephemeral", false, "stateful", false));
        });
        return result;
    }

    private static Map<String, String> texts(YamlNode map) {
        var texts = new TreeMap<String, String>();
        map.entries().forEach((key, value) -> texts.put(key, value.text()));
        return texts;
    }
}
