package dev.pileus.model.cluster.state;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/// The time that an instance gets for a clean shutdown, from its `boot.host_shutdown_timeout`.
///
/// @param forces whether the instance is then stopped by force; otherwise the work fails
public record ShutdownLimit(InstanceKey instance, int seconds, boolean forces) {
    private static final String KEY = "boot.host_shutdown_timeout";
    private static final String TEXT = "pause.limit";

    /// The servers' default of the key.
    private static final int DEFAULT_SECONDS = 30;

    /// What the servers make of a negative timeout.
    private static final int SECONDS_IF_NEGATIVE = 600;

    private static final int LEAST_SECONDS_FOR_WORK = 120;
    private static final int NAMED = 10;

    /// A task that may shut an instance down. Its plan's sheet names the limit.
    public interface Stopping {
        Optional<ShutdownLimit> shutdown();

        /// Returns the limit of any task; empty if it shuts nothing down.
        static Optional<ShutdownLimit> of(Object task) {
            return task instanceof Stopping stopping ? stopping.shutdown() : Optional.empty();
        }
    }

    /// Returns the limit for leaving a member. Only a time that the user has set ends in force.
    public static ShutdownLimit forMove(Instance instance) {
        return instance.setting(KEY).isEmpty()
                ? forDiskWork(instance)
                : new ShutdownLimit(InstanceKey.of(instance), configured(instance), true);
    }

    /// Returns the limit of an ephemeral instance, whose disk is deleted when it stops.
    public static ShutdownLimit beforeDeletion(Instance instance) {
        return new ShutdownLimit(InstanceKey.of(instance), configured(instance), true);
    }

    /// Returns the limit for work that needs a cleanly stopped disk. It is at least two minutes,
    /// since a shorter one would only make the work fail sooner.
    public static ShutdownLimit forDiskWork(Instance instance) {
        return unforced(instance, LEAST_SECONDS_FOR_WORK);
    }

    /// Returns the limit of a stop or restart that the user has requested.
    public static ShutdownLimit forPowerChange(Instance instance) {
        return unforced(instance, DEFAULT_SECONDS);
    }

    private static ShutdownLimit unforced(Instance instance, int leastSeconds) {
        int seconds = Math.max(leastSeconds, configured(instance));
        return new ShutdownLimit(InstanceKey.of(instance), seconds, false);
    }

    private static int configured(Instance instance) {
        var text = instance.setting(KEY);
        if (!text.matches("[+-]?\\d{1,18}")) {
            return DEFAULT_SECONDS;
        }
        long seconds = Long.parseLong(text);
        return seconds < 0 ? SECONDS_IF_NEGATIVE : Math.clamp(seconds, 0, Integer.MAX_VALUE);
    }

    /// Returns whether the instance is stopped by force, without any time for a shutdown.
    public boolean isImmediate() {
        return forces && seconds == 0;
    }

    /// Returns an instance as if its key left it no time, for planning a move that forces it.
    public static Instance withoutTime(Instance instance) {
        var expanded = new HashMap<>(instance.expandedConfig());
        expanded.put(KEY, "0");
        return new Instance(
                instance.name(),
                instance.project(),
                instance.type(),
                instance.status(),
                instance.statusCode(),
                instance.location(),
                instance.architecture(),
                instance.description(),
                instance.ephemeral(),
                instance.stateful(),
                instance.profiles(),
                instance.config(),
                instance.devices(),
                expanded,
                instance.expandedDevices(),
                instance.createdAt(),
                instance.lastUsedAt(),
                instance.state(),
                instance.snapshots());
    }

    public Duration duration() {
        return Duration.ofSeconds(seconds);
    }

    /// Returns the remarks of a plan, one for all instances that have the same limit. An immediate
    /// stop has none, since it is an effect of the plan.
    public static List<Remark> remarks(List<ShutdownLimit> limits) {
        record Terms(int seconds, boolean forces) {}
        var groups = new LinkedHashMap<Terms, List<InstanceKey>>();
        for (var limit : limits) {
            if (limit.isImmediate()) {
                continue;
            }
            groups.computeIfAbsent(new Terms(limit.seconds, limit.forces), _ -> new ArrayList<>())
                    .add(limit.instance);
        }
        var remarks = new ArrayList<Remark>();
        groups.forEach((terms, keys) -> remarks.add(remark(keys, terms.seconds, terms.forces)));
        return remarks;
    }

    public static Remark remark(List<InstanceKey> instances, int seconds, boolean forces) {
        var titles = instances.stream().map(InstanceKey::title).toList();
        return new Remark(
                Tone.NEUTRAL,
                Phrase.of(TEXT, Phrase.firstOf(titles, NAMED, ", "), seconds),
                Phrase.of(forces ? "pause.limit.forced" : "pause.limit.clean"));
    }

    /// Returns whether a remark only names a limit.
    public static boolean isNamedBy(Remark remark) {
        return remark.headline() instanceof Phrase.Keyed keyed && keyed.key().equals(TEXT);
    }
}
