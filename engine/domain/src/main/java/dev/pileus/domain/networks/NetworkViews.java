package dev.pileus.domain.networks;

import dev.pileus.api.Network;
import dev.pileus.database.Reader;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.definitions.Definition;
import dev.pileus.domain.definitions.Definition.DefinitionPart;
import dev.pileus.domain.definitions.Definition.DefinitionStage;
import dev.pileus.domain.definitions.Definition.Scope;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Converts networks to their API representation.
final class NetworkViews {
    private final ThisMember self;
    private final NetworkKind kind;

    NetworkViews(ThisMember self, NetworkKind kind) {
        this.self = self;
        this.kind = kind;
    }

    /// Returns a managed network: with all keys on a standalone server, else with the global keys.
    Network of(Reader reader, Scope scope, Definition network) {
        if (!self.isClustered()) {
            var own = network.on(self.id());
            if (own.isPresent()) {
                return of(reader, scope, network, own.get());
            }
        }
        return shown(reader, scope, network, network.config(), network.stage());
    }

    /// Returns a managed network with the keys and status of one member.
    Network of(Reader reader, Scope scope, Definition network, DefinitionPart part) {
        return shown(reader, scope, network, network.config(part), part.stage());
    }

    private Network shown(
            Reader reader,
            Scope scope,
            Definition network,
            Map<String, String> config,
            DefinitionStage stage) {
        return new Network(
                new TreeMap<>(config),
                network.description(),
                network.name(),
                network.type(),
                kind.usedBy(reader, scope, network),
                true,
                stage.status(),
                network.locations(),
                scope.projectName());
    }

    /// Returns a managed network as configured on one member, without `used_by`, which is expensive
    /// to compute. Reports the member's status if the network is up there or Created cluster-wide.
    /// Otherwise reports the cluster-wide one, so that a network that is being deleted stays down.
    static Network brief(Scope scope, Definition network, DefinitionPart part, boolean isUp) {
        return new Network(
                network.config(part),
                network.description(),
                network.name(),
                network.type(),
                List.of(),
                true,
                (isUp || network.stage() == DefinitionStage.CREATED
                                ? part.stage()
                                : network.stage())
                        .status(),
                network.locations(),
                scope.projectName());
    }

    /// Returns a host interface as an unmanaged network.
    Network unmanaged(Reader reader, Scope scope, HostInterfaces.HostInterface found) {
        return new Network(
                Map.of(),
                "",
                found.name(),
                found.type(),
                kind.usedBy(reader, scope.projectName(), found.name()),
                false,
                "",
                List.of(),
                scope.projectName());
    }
}
