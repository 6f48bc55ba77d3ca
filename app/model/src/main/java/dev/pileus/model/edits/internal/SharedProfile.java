package dev.pileus.model.edits.internal;

import dev.pileus.api.Instance;
import dev.pileus.client.ServerApi;
import dev.pileus.client.Versioned;
import dev.pileus.model.edits.internal.SharedConfig.Field;
import dev.pileus.model.edits.internal.SharedConfig.Section;
import dev.pileus.model.edits.internal.SharedResource.Impact;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.Entity;
import dev.pileus.model.store.UnreadPart;
import dev.pileus.model.text.Phrase;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// A profile, and what its edit does to instances.
public record SharedProfile(Entity.Profile subject) implements SharedResource {
    /// Matches the device keys that servers change without detaching the device.
    private static final Pattern LIVE = Pattern.compile("(limits|user)\\..*|size(\\.state)?");

    @Override
    public List<UnreadPart.Part> parts() {
        return List.of(UnreadPart.Part.PROFILES, UnreadPart.Part.PROJECTS);
    }

    @Override
    public Optional<SharedConfig> in(ClusterImage image) {
        return image.definitions()
                .profile(subject.project(), subject.name())
                .map(found -> SharedConfig.of(found.writable()));
    }

    @Override
    public Versioned<SharedConfig> read(ServerApi server) {
        var present = server.profiles().get(subject.project(), subject.name());
        return new Versioned<>(SharedConfig.of(present.value().writable()), present.etag());
    }

    @Override
    public void write(ServerApi server, SharedConfig config, String etag) {
        server.profiles().update(subject.project(), subject.name(), config.asProfileUpdate(), etag);
    }

    @Override
    public List<Instance> users(ClusterImage image) {
        return image.instances().stream()
                .filter(one -> one.profiles().contains(subject.name()))
                .filter(one ->
                        image.definitions()
                                .home(one.project(), "features.profiles")
                                .equals(subject.project()))
                .toList();
    }

    @Override
    public List<Impact> impacts(Instance user, List<FieldChange> changes, ClusterImage image) {
        var names = user.profiles();
        int position = names.indexOf(subject.name());
        var below = merged(names.subList(0, position), image);
        var above = merged(names.subList(position + 1, names.size()), image);
        above.putAll(SharedConfig.of("", user.config(), user.devices()).fields());
        return changes.stream()
                .filter(change ->
                        !change.is(Section.DESCRIPTION) && !above.containsKey(change.field()))
                .map(change -> {
                    var inherited = below.getOrDefault(change.field(), Map.of());
                    return new FieldChange(
                            change.field(),
                            effective(change.before(), inherited),
                            effective(change.after(), inherited));
                })
                .filter(change -> !change.keys().isEmpty())
                .map(SharedProfile::impact)
                .toList();
    }

    /// Returns the fields of some profiles, of which a later one overrides an earlier one.
    private Map<Field, Map<String, String>> merged(List<String> profiles, ClusterImage image) {
        var fields = new HashMap<Field, Map<String, String>>();
        for (var name : profiles) {
            image.definitions()
                    .profile(subject.project(), name)
                    .ifPresent(
                            profile -> fields.putAll(SharedConfig.of(profile.writable()).fields()));
        }
        return fields;
    }

    /// Returns the value that an instance gets. A device of type `none` masks an inherited one.
    private static Map<String, String> effective(
            Map<String, String> own, Map<String, String> inherited) {
        var value = own.isEmpty() ? inherited : own;
        return "none".equals(value.get("type")) ? Map.of() : value;
    }

    private static Impact impact(FieldChange change) {
        if (!change.is(Section.DEVICES)
                || change.keys().stream().allMatch(LIVE.asMatchPredicate())) {
            return Impact.CHANGED;
        }
        var name = change.field().name();
        if (change.before().isEmpty()) {
            return new Impact(
                    Phrase.of("config.impact.gains", device(name, change.after())), false);
        }
        return new Impact(
                Phrase.of(
                        change.after().isEmpty() ? "config.impact.loses" : "config.impact.replaced",
                        device(name, change.before())),
                true);
    }

    private static Phrase device(String name, Map<String, String> keys) {
        return Phrase.of(
                switch (keys.getOrDefault("type", "")) {
                    case "nic" -> "config.device.nic";
                    case "disk" -> "config.device.disk";
                    default -> "config.device.other";
                },
                name);
    }
}
