package dev.pileus.model.join.check;

import dev.pileus.api.StoragePool;
import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.definitions.PoolSources;
import dev.pileus.model.join.check.JoinCheck.Topic;
import dev.pileus.model.join.server.OwnKeys;
import dev.pileus.model.join.server.OwnKeys.Owner;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The sources that the members have for their pools. Without a source, a joining server would put
/// such a pool onto its system disk.
///
/// @param shared by pool, the folder or dataset that all members that were asked have been given
/// @param others by pool, an example of a disk or of a source that differs between the members
public record UsualSources(Map<String, String> shared, Map<String, String> others) {
    public static final UsualSources NONE = new UsualSources(Map.of(), Map.of());

    private static final int MOST_ASKED = 3;

    /// The dataset that IncusOS keeps for the pool `local`.
    private static final String INCUS_OS_DATASET = "local/incus";

    public UsualSources {
        shared = Map.copyOf(shared);
        others = Map.copyOf(others);
    }

    /// Asks a few members about the local pools that the server lacks; blocks.
    public static UsualSources read(ServerApi api, ClusterImage cluster, ClusterImage server) {
        var asked =
                cluster.members().stream().filter(MemberImage::answers).limit(MOST_ASKED).toList();
        var shared = new HashMap<String, String>();
        var others = new HashMap<String, String>();
        for (var pool : OwnKeys.pools(cluster)) {
            if (cluster.capabilities().storage().isShared(pool)
                    || server.definitions().pool(pool.name()).isPresent()) {
                continue;
            }
            var given =
                    Reads.each(
                                    asked,
                                    member ->
                                            Reads.attempt(() ->
                                                    api.storagePools()
                                                            .getAt(member.name(), pool.name()))
                                                    .stream())
                            .stream()
                            .map(UsualSources::given)
                            .distinct()
                            .toList();
            var source = given.stream().filter(text -> !text.isEmpty()).findFirst();
            if (source.isPresent()) {
                // A disk of the same name may be another one, and would be erased.
                boolean isCommon =
                        given.size() == 1
                                && PoolSources.disks(pool, Map.of(OwnKeys.SOURCE, source.get()))
                                        .isEmpty();
                (isCommon ? shared : others).put(pool.name(), source.get());
            }
            if (server.capabilities().runsOnIncusOs()
                    && pool.name().equals("local")
                    && pool.driver().equals("zfs")) {
                shared.put(pool.name(), INCUS_OS_DATASET);
            }
        }
        return new UsualSources(shared, others);
    }

    /// Returns the source as it was entered; empty for one in the state directory.
    private static String given(StoragePool pool) {
        var source =
                pool.config()
                        .getOrDefault("volatile.initial_source", PoolSources.source(pool.config()));
        return source.endsWith("/" + PoolSources.place(pool, "")) ? "" : source;
    }

    /// Adds the shared sources to the settings that apply unless the user names others.
    public OwnKeys addTo(OwnKeys defaults) {
        var values = new HashMap<>(defaults.values());
        shared.forEach((pool, source) -> values.put(Owner.POOL.id(pool, OwnKeys.SOURCE), source));
        return new OwnKeys(values);
    }

    /// Refuses to put a pool onto the system disk unasked where the members have it elsewhere.
    public List<JoinCheck> checks(KeyChoice keys) {
        return new TreeMap<>(others)
                .entrySet().stream()
                        .filter(other ->
                                !keys.effective()
                                        .of(Owner.POOL, other.getKey())
                                        .containsKey(OwnKeys.SOURCE))
                        .map(other ->
                                Topic.of("pool", other.getKey())
                                        .obstacle("sourceNeeded", other.getKey(), other.getValue()))
                        .toList();
    }
}
