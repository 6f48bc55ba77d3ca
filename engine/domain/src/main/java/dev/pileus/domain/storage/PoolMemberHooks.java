package dev.pileus.domain.storage;

import dev.pileus.api.ApiException;
import dev.pileus.api.MemberConfigKey;
import dev.pileus.api.StoragePool;
import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.domain.definitions.Definition.DefinitionStage;
import dev.pileus.domain.definitions.DefinitionKind.MemberValues;
import dev.pileus.domain.members.MemberHooks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Makes the cluster's pools on a member that joins, and removes them from one that leaves. A local
/// pool that the joining server already has is kept, also if the join fails.
public final class PoolMemberHooks implements MemberHooks {
    private final StoragePoolsService pools;

    /// The pools that the joining server had, with all their keys.
    private final List<StoragePool> present;

    public PoolMemberHooks(StoragePoolsService pools) {
        this(pools, List.of());
    }

    private PoolMemberHooks(StoragePoolsService pools, List<StoragePool> present) {
        this.pools = pools;
        this.present = present;
    }

    @Override
    public MemberHooks beforeJoin() {
        return new PoolMemberHooks(pools, pools.list());
    }

    @Override
    public List<MemberConfigKey> keys(Reader reader) {
        return pools.memberConfig(reader);
    }

    @Override
    public List<MemberConfigKey> prepare(List<MemberConfigKey> values, Consumer<Runnable> undo) {
        var own = MemberValues.of(PoolKind.ENTITY, values);
        var prepared = new ArrayList<MemberConfigKey>();
        for (var pool : pools.list()) {
            if (pool.status().equals(DefinitionStage.CREATED.status())) {
                var noted = prepare(pool, own.getOrDefault(pool.name(), Map.of()), undo);
                noted.forEach((key, value) ->
                        prepared.add(
                                new MemberConfigKey(PoolKind.ENTITY, pool.name(), key, value, "")));
            }
        }
        return prepared;
    }

    private Map<String, String> prepare(
            StoragePool pool, Map<String, String> own, Consumer<Runnable> undo) {
        try {
            var kept =
                    present.stream()
                            .filter(local -> local.name().equals(pool.name()))
                            .findFirst()
                            .flatMap(local -> pools.keep(pool, local, own));
            if (kept.isPresent()) {
                return kept.get();
            }
            var created = pools.prepare(pool, own);
            undo.accept(() -> pools.undo(pool, created));
            return created;
        } catch (ApiException e) {
            throw new ApiException(
                    e.status(),
                    "Failed to initialize member: Failed to initialize storage pools and networks: Failed to create storage pool \"%s\": %s"
                            .formatted(pool.name(), e.text()));
        }
    }

    @Override
    public void leave() {
        pools.leave();
    }

    @Override
    public Batch arrive(Reader reader, long member, List<MemberConfigKey> values) {
        return pools.join(reader, member, MemberValues.of(PoolKind.ENTITY, values));
    }
}
