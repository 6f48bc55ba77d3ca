package dev.pileus.model.networks;

import static java.util.Objects.requireNonNullElse;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Network;
import dev.pileus.base.IpLiterals;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.Effect;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.resources.SharedConfig;
import dev.pileus.model.resources.edits.ResourceRequest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Network forwards as a kind of resource. On a bridge, each member has its own.
public record ForwardKind() implements ListenerKind<ForwardKind.Id, ForwardKind.Update> {
    public static final ForwardKind INSTANCE = new ForwardKind();

    /// Identifies a forward.
    public record Id(String project, String network, String name, String member)
            implements NetworkItem.Id {}

    /// The writable part of a forward.
    public record Update(String description, Map<String, String> config, List<JsonFields> ports) {
        public static final Update EMPTY = new Update("", Map.of(), List.of());

        public Update {
            description = requireNonNullElse(description, "");
            config = Map.copyOf(requireNonNullElse(config, Map.of()));
            ports = List.copyOf(requireNonNullElse(ports, List.of()));
        }

        public Update with(JsonFields port) {
            return new Update(
                    description, config, Stream.concat(ports.stream(), Stream.of(port)).toList());
        }
    }

    @Override
    public Descriptor<Id, Update> descriptor() {
        return Descriptor.underNetwork(Id.class, Update.class, "forward");
    }

    @Override
    public String extension() {
        return "network_forward";
    }

    @Override
    public Set<String> networkTypes() {
        return Set.of("bridge", "ovn");
    }

    /// Drops the location `none`, which a standalone server reports.
    @Override
    public Id id(Network network, String name, String member) {
        return new Id(
                network.project(),
                network.name(),
                IpLiterals.normalized(name.strip()),
                network.type().equals("bridge") && !member.equals("none") ? member : "");
    }

    @Override
    public SharedConfig toFields(Update update) {
        return SharedConfig.of(new ConfigUpdate(update.description(), update.config()))
                .withList("ports", update.ports().stream().map(JsonFields::line).toList());
    }

    @Override
    public Update fromFields(SharedConfig fields) {
        var plain = fields.asConfigUpdate();
        return new Update(
                plain.description(),
                plain.config(),
                fields.list("ports").stream().map(JsonFields::parse).toList());
    }

    @Override
    public List<PortRoute> routes(Id id, Update content) {
        var rest =
                Stream.of(content.config().getOrDefault("target_address", ""))
                        .filter(address -> !address.isEmpty())
                        .map(address ->
                                new PortRoute(
                                        id,
                                        "",
                                        "",
                                        List.of(new PortRoute.Target("", address, ""))));
        return Stream.concat(
                        content.ports().stream().map(port -> PortRoute.of(id, port, List.of(port))),
                        rest)
                .toList();
    }

    /// Returns the request that adds a port to a forward, or creates the forward with it; blocks.
    public ResourceRequest publish(ServerApi server, Id id, JsonFields port) {
        return Reads.ifFound(() -> read(server, id))
                .<ResourceRequest>map(present ->
                        new ResourceRequest.Edit(id, present.value().with(port), present.etag()))
                .orElseGet(() -> new ResourceRequest.Create(id, Update.EMPTY.with(port)));
    }

    /// Includes the ports of load balancers, so that all ports are listed by network.
    @Override
    public List<Effect> effectsOfDisruption(
            Subject edited,
            Record before,
            Record after,
            Set<InstanceKey> disrupted,
            ClusterImage image) {
        return new BlockedPorts(image, disrupted, edited, before, after).effects();
    }
}
