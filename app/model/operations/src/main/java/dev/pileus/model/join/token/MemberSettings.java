package dev.pileus.model.join.token;

import dev.pileus.api.MemberConfigKey;
import dev.pileus.api.Project;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.definitions.MemberValue;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/// The values that the present members have for the member-specific keys.
public final class MemberSettings {
    /// The most members whose settings are read, since each takes one request per pool and network.
    private static final int MOST_MEMBERS = 8;

    private static final int NAMES_PER_VALUE = 3;

    /// The names of the members that use each value, by member-specific key and value.
    private final Map<MemberConfigKey, Map<String, List<String>>> users = new HashMap<>();

    private MemberSettings() {}

    /// Returns empty settings, for use when the members' values could not be read.
    public static MemberSettings none() {
        return new MemberSettings();
    }

    /// Reads the member-specific pool and network settings from up to eight members that respond;
    /// blocks.
    public static MemberSettings read(ServerApi server, ClusterImage image) {
        return read(
                image.members(),
                image.cluster().memberConfig(),
                (member, key) ->
                        isOfNetwork(key)
                                ? server.networks()
                                        .getAt(Project.DEFAULT, member, key.name())
                                        .config()
                                : server.storagePools().getAt(member, key.name()).config());
    }

    /// Collects the values of the member-specific keys from up to eight members that respond.
    ///
    /// @param config returns a member's configuration of the pool or network that has a key
    static MemberSettings read(
            List<MemberImage> members,
            List<MemberConfigKey> keys,
            BiFunction<String, MemberConfigKey, Map<String, String>> config) {
        var settings = new MemberSettings();
        members.stream()
                .filter(MemberImage::answers)
                .limit(MOST_MEMBERS)
                .forEach(member -> settings.add(member.name(), keys, config));
        return settings;
    }

    private void add(
            String member,
            List<MemberConfigKey> keys,
            BiFunction<String, MemberConfigKey, Map<String, String>> config) {
        var read = new HashMap<String, Map<String, String>>();
        try {
            for (var key : keys) {
                var value =
                        read.computeIfAbsent(
                                        key.entity() + "/" + key.name(),
                                        _ -> config.apply(member, key))
                                .getOrDefault(key.key(), "");
                users.computeIfAbsent(key, _ -> new LinkedHashMap<>())
                        .computeIfAbsent(value, _ -> new ArrayList<>())
                        .add(member);
            }
        } catch (ClientException unread) {
            // Skips a member that cannot be read, since the values are only hints.
        }
    }

    /// Returns a text such as "On other members: eth0 (m1, m2); eth1 (m3)".
    public Phrase describe(MemberConfigKey key) {
        var values = new ArrayList<Phrase>();
        users.getOrDefault(key, Map.of())
                .forEach((value, members) ->
                        values.add(
                                Phrase.of(
                                        "join.settings.value",
                                        value.isEmpty() ? Phrase.of("join.settings.unset") : value,
                                        Phrase.firstOf(members, NAMES_PER_VALUE, ", "))));
        return values.isEmpty()
                ? Phrase.of("join.settings.unread")
                : Phrase.of("join.settings.others", new Phrase.Joined("; ", values));
    }

    /// Returns whether a server cannot join without a value for a key, such as the parent of a
    /// macvlan network.
    public static boolean isRequired(ClusterImage image, MemberConfigKey key) {
        return isOfNetwork(key)
                && image.definitions()
                        .network(Project.DEFAULT, key.name())
                        .filter(network -> isRequired(network.type(), key.key()))
                        .isPresent();
    }

    static boolean isRequired(String networkType, String key) {
        return key.equals("parent")
                && MemberValue.check(networkType, key, "", Optional.empty(), false)
                        .filter(MemberValue::isRefused)
                        .isPresent();
    }

    /// Returns whether a key belongs to a network, and not to a storage pool.
    public static boolean isOfNetwork(MemberConfigKey key) {
        return key.entity().equals("network");
    }
}
