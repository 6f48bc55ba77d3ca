package dev.pileus.model.networks;

import static java.util.Objects.requireNonNullElse;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Flags;
import dev.pileus.api.Network;
import dev.pileus.base.IpLiterals;
import dev.pileus.model.resources.SharedConfig;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The load balancers of OVN networks as a kind of resource.
public record LoadBalancerKind()
        implements ListenerKind<LoadBalancerKind.Id, LoadBalancerKind.Update> {
    public static final LoadBalancerKind INSTANCE = new LoadBalancerKind();

    /// Identifies a load balancer.
    public record Id(String project, String network, String name) implements NetworkItem.Id {}

    /// The writable part of a load balancer.
    public record Update(
            String description,
            Map<String, String> config,
            List<JsonFields> backends,
            List<JsonFields> ports) {
        public static final Update EMPTY = new Update("", Map.of(), List.of(), List.of());

        public Update {
            description = requireNonNullElse(description, "");
            config = Map.copyOf(requireNonNullElse(config, Map.of()));
            backends = List.copyOf(requireNonNullElse(backends, List.of()));
            ports = List.copyOf(requireNonNullElse(ports, List.of()));
        }

        public boolean checksHealth() {
            return Flags.isOn(config.getOrDefault("healthcheck", ""));
        }
    }

    @Override
    public Descriptor<Id, Update> descriptor() {
        return Descriptor.underNetwork(Id.class, Update.class, "load-balancer");
    }

    @Override
    public String extension() {
        return "network_load_balancer";
    }

    @Override
    public Id id(Network network, String name, String member) {
        return new Id(network.project(), network.name(), IpLiterals.normalized(name.strip()));
    }

    @Override
    public SharedConfig toFields(Update update) {
        return SharedConfig.of(new ConfigUpdate(update.description(), update.config()))
                .withList("backends", update.backends().stream().map(JsonFields::line).toList())
                .withList("ports", update.ports().stream().map(JsonFields::line).toList());
    }

    @Override
    public Update fromFields(SharedConfig fields) {
        var plain = fields.asConfigUpdate();
        return new Update(
                plain.description(),
                plain.config(),
                fields.list("backends").stream().map(JsonFields::parse).toList(),
                fields.list("ports").stream().map(JsonFields::parse).toList());
    }

    @Override
    public List<PortRoute> routes(Id id, Update content) {
        return content.ports().stream()
                .map(port -> {
                    var names = port.list("target_backend");
                    return PortRoute.of(
                            id,
                            port,
                            content.backends().stream()
                                    .filter(one -> names.contains(one.get("name")))
                                    .toList());
                })
                .toList();
    }

    @Override
    public Optional<Phrase> fault(Id id, Update content, Network network) {
        return ListenerKind.super.fault(id, content, network).or(() -> backendFault(content));
    }

    private static Optional<Phrase> backendFault(Update content) {
        var names =
                content.backends().stream().map(one -> one.get("name")).collect(Collectors.toSet());
        if (names.contains("") || names.size() < content.backends().size()) {
            return Optional.of(Phrase.of("networks.bad.backendName"));
        }
        return content.ports().stream()
                .filter(port -> port.get("target_pool").isEmpty())
                .filter(port ->
                        port.list("target_backend").isEmpty()
                                || !names.containsAll(port.list("target_backend")))
                .findFirst()
                .map(port -> Phrase.of("networks.bad.backend", port.get("listen_port")));
    }
}
