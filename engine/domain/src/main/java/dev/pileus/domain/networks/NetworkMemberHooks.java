package dev.pileus.domain.networks;

import dev.pileus.api.MemberConfigKey;
import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.domain.definitions.DefinitionKind.MemberValues;
import dev.pileus.domain.members.MemberHooks;
import java.util.List;

/// Lists the network keys that a joining member must supply, and records its parts of the networks.
public final class NetworkMemberHooks implements MemberHooks {
    private final NetworksService networks;

    public NetworkMemberHooks(NetworksService networks) {
        this.networks = networks;
    }

    @Override
    public List<MemberConfigKey> keys(Reader reader) {
        return networks.memberConfig(reader);
    }

    @Override
    public Batch arrive(Reader reader, long member, List<MemberConfigKey> values) {
        return networks.join(reader, member, MemberValues.of(NetworkKind.ENTITY, values));
    }
}
