package dev.pileus.model.instances.schedules;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.api.StorageVolume;
import dev.pileus.base.CronExpression;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The `snapshots.*` keys of an instance or a custom volume, and what they mean.
///
/// @param own the object's own values; an empty one counts as absent
/// @param inherited the values that an instance's profiles give, by key
public record SnapshotSettings(
        boolean ofVolume, Map<String, String> own, Map<String, Inherited> inherited) {
    public static final String SCHEDULE = "snapshots.schedule";
    public static final String STOPPED = "snapshots.schedule.stopped";
    public static final String PATTERN = "snapshots.pattern";
    public static final String EXPIRY = "snapshots.expiry";

    private static final String NEVER = "@never";
    private static final List<String> TIMED =
            List.of("@hourly", "@daily", "@midnight", "@weekly", "@monthly", "@yearly");
    private static final Pattern PERIOD = Pattern.compile("(\\d{1,9})([SMHdwmy])");
    private static final Map<String, String> UNITS =
            Map.of(
                    "S", "seconds", "M", "minutes", "H", "hours", "d", "days", "w", "weeks", "m",
                    "months", "y", "years");

    /// A config value inherited from a profile, and the name of the last of the instance's profiles
    /// that sets it.
    public record Inherited(String value, String profile) {}

    public SnapshotSettings {
        own = Map.copyOf(own);
        inherited = Map.copyOf(inherited);
    }

    public static SnapshotSettings of(StorageVolume volume) {
        return new SnapshotSettings(true, volume.config(), Map.of());
    }

    public static SnapshotSettings of(Instance instance, ClusterImage image) {
        var home = image.definitions().home(instance.project(), "features.profiles");
        var inherited = new HashMap<String, Inherited>();
        for (var name : instance.profiles()) {
            image.definitions()
                    .profile(home, name)
                    .ifPresent(profile ->
                            profile.config()
                                    .forEach((key, value) ->
                                            inherited.put(key, new Inherited(value, name))));
        }
        return new SnapshotSettings(false, instance.config(), inherited);
    }

    /// Returns the `snapshots.*` keys that apply: a volume lacks `snapshots.schedule.stopped`.
    public List<String> keys() {
        return ofVolume
                ? List.of(SCHEDULE, EXPIRY, PATTERN)
                : List.of(SCHEDULE, EXPIRY, PATTERN, STOPPED);
    }

    /// Returns the aliases to suggest for the schedule.
    public List<String> aliases() {
        return ofVolume
                ? TIMED
                : Stream.concat(TIMED.stream(), Stream.of("@startup", NEVER)).toList();
    }

    /// Returns a copy in which some of the instance's or volume's own values are replaced.
    public SnapshotSettings with(Map<String, String> changes) {
        var changed = new HashMap<>(own);
        changed.putAll(changes);
        return new SnapshotSettings(ofVolume, changed, inherited);
    }

    /// Returns a key's effective value, its own or else one inherited from a profile; empty if
    /// there is none.
    public String value(String key) {
        return applying(key).map(Inherited::value).orElse(own.getOrDefault(key, ""));
    }

    private Optional<Inherited> applying(String key) {
        return Optional.ofNullable(inherited.get(key))
                .filter(_ -> own.getOrDefault(key, "").isEmpty());
    }

    /// Returns what a profile sets for a key, and whether that applies; empty if none sets it.
    public Optional<Phrase> origin(String key) {
        return Optional.ofNullable(inherited.get(key))
                .map(from ->
                        Phrase.of(
                                applying(key).isPresent()
                                        ? "schedule.inherited"
                                        : "schedule.overridden",
                                from.value(),
                                from.profile()));
    }

    public boolean isScheduled() {
        return !CronExpression.entries(value(SCHEDULE)).stream().allMatch(NEVER::equals);
    }

    /// Returns a short form of a schedule for a table cell; an empty text if there is none.
    public static Phrase brief(String schedule) {
        var entries = CronExpression.entries(schedule);
        if (entries.stream().allMatch(NEVER::equals)) {
            return Phrase.verbatim("");
        }
        return entries.size() == 1 && TIMED.contains(entries.getFirst())
                ? Phrase.of("schedule.brief." + entries.getFirst().substring(1))
                : Phrase.verbatim(schedule);
    }

    /// Describes a key's value in words. The tone is `DANGER` for a value that servers refuse or
    /// misread, and `CAUTION` for a schedule without an expiry.
    public Remark explain(String key) {
        return switch (key) {
            case SCHEDULE -> schedule();
            case EXPIRY -> expiry();
            case PATTERN ->
                    value(PATTERN).contains("/") || value(PATTERN).matches(".*%d.*%d.*")
                            ? fault("schedule.pattern.bad")
                            : Remark.neutral("schedule.pattern.note");
            default ->
                    Remark.neutral(
                            Flags.isOn(value(STOPPED))
                                    ? "schedule.stopped.on"
                                    : "schedule.stopped.off");
        };
    }

    /// Returns the errors in the `snapshots.*` values set on the instance or volume itself,
    /// ignoring inherited ones.
    public List<Remark> faults() {
        return keys().stream()
                .filter(key -> applying(key).isEmpty())
                .map(this::explain)
                .filter(remark -> remark.tone() == Tone.DANGER)
                .toList();
    }

    private Remark schedule() {
        var entries = CronExpression.entries(value(SCHEDULE));
        if (entries.isEmpty()) {
            return Remark.neutral("schedule.alias.never");
        }
        // Rejects a list of schedules in which a cron expression has commas: Incus and LXD accept
        // it, but split it at every comma and skip the pieces.
        if (entries.size() > 1 && entries.stream().anyMatch(entry -> entry.contains(","))) {
            return fault("schedule.mixed");
        }
        try {
            var active =
                    entries.stream()
                            .filter(entry -> ofVolume || !isScheduled() || !entry.equals(NEVER));
            return new Remark(
                    Tone.NEUTRAL, new Phrase.Joined(" ", active.map(this::words).toList()));
        } catch (IllegalArgumentException malformed) {
            return fault("schedule.bad");
        }
    }

    private Phrase words(String entry) {
        var alias = entry.replace("@annually", "@yearly");
        return aliases().contains(alias)
                ? Phrase.of("schedule.alias." + alias.substring(1))
                : CronWords.of(entry);
    }

    private Remark expiry() {
        var text = value(EXPIRY).strip();
        if (text.isEmpty()) {
            return isScheduled()
                    ? Remark.caution("schedule.expiry.missing")
                    : Remark.neutral("schedule.expiry.note");
        }
        var periods = new LinkedHashMap<String, Phrase>();
        long sum = 0;
        for (var word : text.split(" ", -1)) {
            var period = PERIOD.matcher(word);
            if (!period.matches() || periods.containsKey(period.group(2))) {
                return fault("schedule.expiry.bad");
            }
            int count = Integer.parseInt(period.group(1));
            sum += count;
            periods.put(
                    period.group(2),
                    Phrase.of("schedule.unit." + UNITS.get(period.group(2)), count));
        }
        return sum == 0
                ? fault("schedule.expiry.zero")
                : Remark.neutral(
                        "schedule.expiry.after",
                        new Phrase.Joined(" ", List.copyOf(periods.values())));
    }

    private static Remark fault(String key) {
        return Remark.danger(key);
    }
}
