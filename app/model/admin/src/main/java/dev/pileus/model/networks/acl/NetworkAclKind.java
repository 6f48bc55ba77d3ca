package dev.pileus.model.networks.acl;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.resources.Attachable;
import dev.pileus.model.resources.CollectionKind;
import dev.pileus.model.resources.FieldChange;
import dev.pileus.model.resources.SharedConfig;
import dev.pileus.model.resources.SharedKind.Impact;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Network ACLs as a kind of resource.
public record NetworkAclKind()
        implements CollectionKind<NetworkAcl.Id, NetworkAcl, NetworkAcl.Update>, Attachable {
    public static final NetworkAclKind INSTANCE = new NetworkAclKind();

    @Override
    public Descriptor<NetworkAcl.Id, NetworkAcl.Update> descriptor() {
        return new Descriptor<>(
                NetworkAcl.Id.class,
                NetworkAcl.Update.class,
                "acl",
                "network-acls",
                "network acl",
                UnreadPart.Part.NETWORKS,
                NetworkAcl.FEATURE);
    }

    @Override
    public String extension() {
        return "network_acl";
    }

    @Override
    public Class<NetworkAcl> type() {
        return NetworkAcl.class;
    }

    @Override
    public NetworkAcl.Id subject(NetworkAcl acl) {
        return acl.id();
    }

    @Override
    public NetworkAcl.Update writable(NetworkAcl acl) {
        return acl.writable();
    }

    @Override
    public List<String> usedBy(NetworkAcl acl) {
        return acl.usedBy();
    }

    @Override
    public SharedConfig toFields(NetworkAcl.Update update) {
        return SharedConfig.of(new ConfigUpdate(update.description(), update.config()))
                .withList("ingress", update.ingress().stream().map(AclRule::line).toList())
                .withList("egress", update.egress().stream().map(AclRule::line).toList());
    }

    @Override
    public NetworkAcl.Update fromFields(SharedConfig fields) {
        var plain = fields.asConfigUpdate();
        return new NetworkAcl.Update(
                plain.description(),
                fields.list("ingress").stream().map(AclRule::parse).toList(),
                fields.list("egress").stream().map(AclRule::parse).toList(),
                plain.config());
    }

    @Override
    public List<UnreadPart.Part> parts() {
        return List.of(
                UnreadPart.Part.NETWORKS, UnreadPart.Part.PROFILES, UnreadPart.Part.PROJECTS);
    }

    @Override
    public List<Instance> users(NetworkAcl.Id acl, ClusterImage image) {
        var topology = AclTopology.of(image.definitions(), List.of(), Map.of());
        return image.instances().stream()
                .filter(one ->
                        topology.nics(one).values().stream()
                                .anyMatch(nic ->
                                        topology.filtering(one.project(), nic).contains(acl)))
                .toList();
    }

    /// Returns nothing, since [#forecast] also covers the edit of an ACL itself.
    @Override
    public List<Impact> impacts(
            NetworkAcl.Id acl, Instance user, List<FieldChange> changes, ClusterImage image) {
        return List.of();
    }

    @Override
    public Optional<Doubt> doubt(ClusterImage image) {
        return CollectionKind.super.doubt(image);
    }

    @Override
    public String key() {
        return NetworkAcl.KEY;
    }

    @Override
    public Function<Instance, List<Impact>> forecast(
            Subject edited, Record before, Record after, ClusterImage image) {
        return new AclForecast(
                        AclTopology.of(image.definitions(), in(image), Map.of(edited, before)),
                        AclTopology.of(image.definitions(), in(image), Map.of(edited, after)),
                        image.instances())
                ::impacts;
    }
}
