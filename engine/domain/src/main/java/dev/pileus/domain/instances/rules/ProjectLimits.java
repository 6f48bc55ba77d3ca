package dev.pileus.domain.instances.rules;

import dev.pileus.api.ApiException;
import dev.pileus.base.Sizes;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.projects.StoredProject;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/// Enforces a project's `limits.*` keys across its instances. Error messages match those of LXD and
/// Incus.
final class ProjectLimits {
    private static final String LIMITS = "limits.";
    private static final List<String> SUMMED =
            List.of("limits.cpu", "limits.memory", "limits.processes");
    private static final List<String> COUNTED = List.of("limits.instances", "limits.containers");
    private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");

    private final String project;
    private final Map<String, String> limits;

    private ProjectLimits(String project, Map<String, String> limits) {
        this.project = project;
        this.limits = Map.copyOf(limits);
    }

    static ProjectLimits of(StoredProject project) {
        return of(project, project.config());
    }

    /// Returns the limits that the project would have with another configuration.
    static ProjectLimits of(StoredProject project, Map<String, String> config) {
        return new ProjectLimits(project.name(), config);
    }

    /// Returns whether any aggregate limit is set; otherwise the instances need not be loaded.
    boolean limitsSums() {
        return SUMMED.stream().anyMatch(limits::containsKey);
    }

    /// Checks that the project's instance count allows one more instance.
    ///
    /// @param present the current number of instances
    /// @throws ApiException 400
    void checkOneMore(int present) {
        for (var key : COUNTED) {
            if (number(key).orElse(Long.MAX_VALUE) <= present) {
                throw new ApiException(
                        400,
                        "Reached maximum number of %s in project \"%s\""
                                .formatted(key.substring(LIMITS.length()), project));
            }
        }
    }

    /// Checks that the instances' totals stay within the aggregate limits.
    ///
    /// @throws ApiException 400
    void check(Collection<Share> shares) {
        for (var key : SUMMED) {
            var limit = number(key);
            if (limit.isPresent() && sum(key, shares) > limit.getAsLong()) {
                throw new ApiException(
                        400,
                        "Reached maximum aggregate value \"%s\" for \"%s\" in project \"%s\""
                                .formatted(limits.get(key), key, project));
            }
        }
    }

    /// Checks that no changed limit is below the current usage. Unchanged limits are skipped.
    ///
    /// @throws ApiException 400
    void checkAgainst(Collection<Share> shares, Map<String, String> before) {
        var changed = new HashMap<>(limits);
        changed.entrySet().removeAll(before.entrySet());
        for (var key : COUNTED) {
            if (changed.containsKey(key) && number(key).orElse(Long.MAX_VALUE) < shares.size()) {
                throw new ApiException(
                        400,
                        "Can't change \"%s\" in project \"%s\": \"%s\" is too low: there currently are %d"
                                .formatted(key, project, key, shares.size()));
            }
        }
        for (var key : SUMMED) {
            if (changed.containsKey(key)) {
                var sum = sum(key, shares);
                if (sum > number(key).orElse(Long.MAX_VALUE)) {
                    throw new ApiException(
                            400,
                            "\"%s\" is too low: current total is \"%s\""
                                    .formatted(
                                            key,
                                            key.endsWith("memory")
                                                    ? Sizes.words(sum)
                                                    : Long.toString(sum)));
                }
            }
        }
    }

    /// Returns the total usage by resource. Unset and unparsable values count as 0.
    static Map<String, Long> usage(Collection<Share> shares) {
        var usage = new HashMap<String, Long>();
        usage.put("instances", (long) shares.size());
        usage.put("containers", (long) shares.size());
        for (var key : SUMMED) {
            var sum =
                    shares.stream()
                            .mapToLong(share ->
                                    amount(key, share.config().getOrDefault(key, "")).orElse(0))
                            .sum();
            usage.put(key.substring(LIMITS.length()), sum);
        }
        return usage;
    }

    private long sum(String key, Collection<Share> shares) {
        var sum = 0L;
        for (var share : shares) {
            var value = share.config().getOrDefault(key, "");
            if (value.isEmpty()) {
                throw new ApiException(
                        400,
                        "Instance \"%s\" in project \"%s\" has no \"%s\" config, either directly or via a profile"
                                .formatted(share.name(), project, key));
            }
            sum +=
                    amount(key, value)
                            .orElseThrow(() ->
                                    new ApiException(
                                            400,
                                            "Failed parsing \"%s\" for instance \"%s\" in project \"%s\""
                                                    .formatted(key, share.name(), project)));
        }
        return sum;
    }

    private OptionalLong number(String key) {
        return Sizes.parse(limits.getOrDefault(key, ""));
    }

    private static OptionalLong amount(String key, String value) {
        return key.endsWith("memory") || NUMBER.matcher(value).matches()
                ? Sizes.parse(value)
                : OptionalLong.empty();
    }

    /// An instance as counted against the project's limits.
    ///
    /// @param config its expanded configuration
    record Share(String name, Map<String, String> config) {
        Share {
            config = Map.copyOf(config);
        }

        static Share of(StoredInstance instance) {
            return new Share(instance.name(), instance.expandedConfig());
        }
    }
}
