package dev.pileus.model.resources;

import dev.pileus.api.Instance;
import dev.pileus.api.Profile;
import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.api.Project;
import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.live.ClientSource;
import dev.pileus.model.resources.SharedConfig.Field;
import dev.pileus.model.resources.SharedConfig.Section;
import dev.pileus.model.resources.SharedKind.Impact;
import dev.pileus.model.text.Phrase;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// A profile, and what its edit does to instances.
public final class ProfileKind extends EntityKind<Entity.Profile, Profile, ProfileUpdate>
        implements SharedKind<Entity.Profile, Profile, ProfileUpdate> {
    /// Matches the device keys that servers change without detaching the device.
    private static final Pattern LIVE = Pattern.compile("(limits|user)\\..*|size(\\.state)?");

    ProfileKind() {
        super(
                new Descriptor<>(
                        Entity.Profile.class,
                        ProfileUpdate.class,
                        "profile",
                        "profiles",
                        "profile",
                        UnreadPart.Part.PROFILES,
                        "features.profiles"),
                Profile.class,
                Profile::writable,
                ClusterDefinitions::profiles,
                ClientSource::profiles);
    }

    @Override
    public Entity.Profile subject(Profile profile) {
        return new Entity.Profile(profile.project(), profile.name());
    }

    @Override
    public void delete(ServerApi server, Entity.Profile subject) {
        server.profiles().delete(subject.project(), subject.name());
    }

    @Override
    public List<String> usedBy(Profile profile) {
        return profile.usedBy();
    }

    @Override
    public boolean isPermanent(Subject subject) {
        return subject.name().equals(Project.DEFAULT);
    }

    @Override
    public SharedConfig toFields(ProfileUpdate update) {
        return SharedConfig.of(update);
    }

    @Override
    public ProfileUpdate fromFields(SharedConfig fields) {
        return fields.asProfileUpdate();
    }

    @Override
    public List<Instance> users(Entity.Profile subject, ClusterImage image) {
        return image.instances().stream()
                .filter(one -> one.profiles().contains(subject.name()))
                .filter(one ->
                        image.definitions()
                                .home(one.project(), "features.profiles")
                                .equals(subject.project()))
                .toList();
    }

    @Override
    public List<Impact> impacts(
            Entity.Profile subject, Instance user, List<FieldChange> changes, ClusterImage image) {
        var names = user.profiles();
        int position = names.indexOf(subject.name());
        var below = merged(subject.project(), names.subList(0, position), image);
        var above = merged(subject.project(), names.subList(position + 1, names.size()), image);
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
                .map(ProfileKind::impact)
                .toList();
    }

    /// Returns the fields of some profiles, of which a later one overrides an earlier one.
    private Map<Field, Map<String, String>> merged(
            String project, List<String> profiles, ClusterImage image) {
        var fields = new HashMap<Field, Map<String, String>>();
        for (var name : profiles) {
            image.definitions()
                    .profile(project, name)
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

    /// Returns an instance's own fields on top of those of the profiles that they list.
    SharedConfig expanded(String project, SharedConfig own, ClusterImage image) {
        var fields =
                merged(
                        image.definitions().home(project, "features.profiles"),
                        own.list("profiles"),
                        image);
        fields.putAll(own.fields());
        fields.replaceAll((_, value) -> effective(value, Map.of()));
        return new SharedConfig(fields);
    }

    static Impact impact(FieldChange change) {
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
