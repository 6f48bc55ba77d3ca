package dev.pileus.domain.projects;

import static dev.pileus.domain.options.ValueRule.anything;
import static dev.pileus.domain.options.ValueRule.bool;
import static dev.pileus.domain.options.ValueRule.compression;
import static dev.pileus.domain.options.ValueRule.count;
import static dev.pileus.domain.options.ValueRule.oneOf;
import static dev.pileus.domain.options.ValueRule.size;

import dev.pileus.api.ApiException;
import dev.pileus.base.Sizes;
import dev.pileus.domain.options.IdRange;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.options.UnsupportedKeys;
import dev.pileus.domain.options.ValueRule;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/// Defines and validates the configuration keys of projects.
final class ProjectOptions {
    static final String RESTRICTED_GROUPS = "restricted.cluster.groups";

    private static final Options OPTIONS =
            Options.builder()
                    .keys(
                            bool(),
                            Arrays.stream(Feature.values())
                                    .map(Feature::key)
                                    .toArray(String[]::new))
                    .keys(bool(), "restricted", "images.auto_update_cached")
                    .keys(
                            ValueRule.integer(),
                            "images.auto_update_interval",
                            "images.remote_cache_expiry")
                    .keys(anything(), "images.default_architecture")
                    .keys(
                            compression(),
                            "backups.compression_algorithm",
                            "images.compression_algorithm")
                    .keys(
                            count(),
                            "limits.containers",
                            "limits.cpu",
                            "limits.instances",
                            "limits.networks",
                            "limits.processes",
                            "limits.virtual-machines")
                    .keys(size(), "limits.disk", "limits.memory")
                    .family(size(), "limits\\.disk\\.pool\\..+")
                    .keys(anything(), RESTRICTED_GROUPS)
                    .keys(
                            oneOf("block", "allow"),
                            "restricted.backups",
                            "restricted.cluster.target",
                            "restricted.containers.lowlevel",
                            "restricted.containers.nesting",
                            "restricted.devices.gpu",
                            "restricted.devices.infiniband",
                            "restricted.devices.pci",
                            "restricted.devices.proxy",
                            "restricted.devices.unix-block",
                            "restricted.devices.unix-char",
                            "restricted.devices.unix-hotplug",
                            "restricted.devices.usb",
                            "restricted.snapshots",
                            "restricted.virtual-machines.lowlevel")
                    .keys(oneOf("block", "allow", "full"), "restricted.containers.interception")
                    .keys(
                            oneOf("unprivileged", "isolated", "allow"),
                            "restricted.containers.privilege")
                    .keys(
                            oneOf("block", "allow", "managed"),
                            "restricted.devices.disk",
                            "restricted.devices.nic")
                    .keys(
                            anything(),
                            "restricted.devices.disk.paths",
                            "restricted.images.servers",
                            "restricted.networks.access",
                            "restricted.networks.integrations",
                            "restricted.networks.subnets",
                            "restricted.networks.uplinks",
                            "restricted.networks.zones",
                            "restricted.storage-pools.access")
                    .keys(IdRange::listComplaint, "restricted.idmap.gid", "restricted.idmap.uid")
                    .userKeys()
                    .build();

    private ProjectOptions() {}

    static void check(Map<String, String> config) {
        new TreeMap<>(config)
                .forEach((key, value) ->
                        OPTIONS.rule(key)
                                .or(() -> UnsupportedKeys.rule("project", key))
                                .orElseThrow(() -> refusal(key))
                                .complaint(value)
                                .ifPresent(complaint -> {
                                    throw refusal(key, complaint);
                                }));
    }

    /// Returns the keys that start with `restricted`.
    static Map<String, String> restrictions(Map<String, String> config) {
        return Options.only(config, key -> key.startsWith("restricted"));
    }

    /// Returns the `limits.*` keys, which cap the total usage of a project's objects.
    static Map<String, String> limits(Map<String, String> config) {
        return Options.only(config, key -> key.startsWith("limits."));
    }

    /// Returns the project's limit for a resource, or -1 if there is none.
    static long limit(Map<String, String> config, String resource) {
        return Sizes.parse(config.getOrDefault("limits." + resource, "")).orElse(-1);
    }

    private static ApiException refusal(String key) {
        return new ApiException(400, "Invalid project configuration key \"%s\"".formatted(key));
    }

    static ApiException refusal(String key, String complaint) {
        return new ApiException(
                400,
                "Invalid project configuration key \"%s\" value: %s".formatted(key, complaint));
    }
}
