package dev.pileus.domain.networks;

import dev.pileus.api.ApiException;
import dev.pileus.api.MemberConfigKey;
import dev.pileus.api.Network;
import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.domain.definitions.Definition.DefinitionStage;
import dev.pileus.domain.definitions.DefinitionKind.MemberValues;
import dev.pileus.domain.members.MemberHooks;
import dev.pileus.domain.options.Options;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Lists the network keys that a joining member must supply, checks them on its host, and stores
/// its member-specific network configuration.
public final class NetworkMemberHooks implements MemberHooks {
    private final NetworksService networks;

    /// The networks that the joining server had, with all their keys.
    private final List<Network> present;

    public NetworkMemberHooks(NetworksService networks) {
        this(networks, List.of());
    }

    private NetworkMemberHooks(NetworksService networks, List<Network> present) {
        this.networks = networks;
        this.present = present;
    }

    @Override
    public MemberHooks beforeJoin() {
        return new NetworkMemberHooks(networks, networks.listAll());
    }

    @Override
    public List<MemberConfigKey> keys(Reader reader) {
        return networks.memberConfig(reader);
    }

    /// Checks that the joining server's host can provide the cluster's networks, and changes
    /// nothing; [NetworkHost] brings them up once the server is a member.
    @Override
    public List<MemberConfigKey> prepare(List<MemberConfigKey> values, Consumer<Runnable> undo) {
        var own = MemberValues.of(NetworkKind.ENTITY, values);
        var prepared = new ArrayList<MemberConfigKey>();
        for (var network : networks.listAll()) {
            var keys = presentKeys(network);
            keys.putAll(Options.present(own.getOrDefault(network.name(), Map.of())));
            if (network.status().equals(DefinitionStage.CREATED.status())) {
                check(network, keys);
            }
            keys.forEach((key, value) ->
                    prepared.add(
                            new MemberConfigKey(
                                    NetworkKind.ENTITY, network.name(), key, value, "")));
        }
        return prepared;
    }

    /// Returns the member-specific keys of the joining server's own network of this name and type.
    private Map<String, String> presentKeys(Network network) {
        var keys = new TreeMap<String, String>();
        for (var local : present) {
            if (local.name().equals(network.name()) && local.type().equals(network.type())) {
                keys.putAll(Options.only(local.config(), NetworkKeys::isMemberSpecific));
            }
        }
        return keys;
    }

    private void check(Network network, Map<String, String> own) {
        var config = Options.without(network.config(), NetworkKeys::isMemberSpecific);
        Options.present(own)
                .forEach((key, value) -> {
                    if (NetworkKeys.isMemberSpecific(key)) {
                        config.put(key, value);
                    }
                });
        try {
            networks.setup().check(network.type(), new LocalNetwork(network.name(), config));
        } catch (ApiException e) {
            throw new ApiException(
                    e.status(),
                    "Failed to initialize member: Failed to initialize storage pools and networks: "
                            + e.text());
        }
    }

    @Override
    public void leave() {
        networks.setup().deleteAll();
    }

    @Override
    public Batch arrive(Reader reader, long member, List<MemberConfigKey> values) {
        return networks.join(reader, member, MemberValues.of(NetworkKind.ENTITY, values));
    }
}
