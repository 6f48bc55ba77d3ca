package dev.pileus.model.cluster.state;

import dev.pileus.api.Project;
import dev.pileus.api.StorageVolume;
import dev.pileus.model.cluster.ClusterImage;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The server settings that each member has for itself, from its newest answer to a ping.
public record MemberConfigs(Map<String, Map<String, String>> byMember) {
    /// The key that every member has. An answer without it hides the settings.
    private static final String ALWAYS_SET = "cluster.https_address";

    public MemberConfigs {
        byMember = Map.copyOf(byMember);
    }

    /// Returns the settings of a member; empty if they were not read, or are hidden.
    public static Optional<Map<String, String>> of(ClusterImage image, String member) {
        return image.observations()
                .get(MemberConfigs.class)
                .map(all -> all.byMember.get(member))
                .filter(config -> config.containsKey(ALWAYS_SET));
    }

    /// Returns the key by which the daemon of a volume's member uses that volume.
    public static Optional<String> keyNaming(
            ClusterImage image, String pool, StorageVolume volume) {
        return MemberKey.VOLUME.in(of(image, volume.location()).orElse(Map.of())).stream()
                .filter(_ -> volume.project().equals(Project.DEFAULT))
                .filter(_ -> volume.type().equals(StorageVolume.CUSTOM))
                .filter(one -> one.getValue().equals(pool + "/" + volume.name()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /// Returns the entries of a server's config that are [MemberKey]s, without users' notes.
    public static Map<String, String> own(Map<String, String> config) {
        var own = new HashMap<>(config);
        own.keySet().removeIf(key -> key.startsWith("user.") || MemberKey.of(key).isEmpty());
        return Map.copyOf(own);
    }
}
