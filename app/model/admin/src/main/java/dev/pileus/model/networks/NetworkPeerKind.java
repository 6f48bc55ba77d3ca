package dev.pileus.model.networks;

import static java.util.Objects.requireNonNullElse;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Instance;
import dev.pileus.api.Network;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.networks.acl.NetworkAcl;
import dev.pileus.model.resources.FieldChange;
import dev.pileus.model.resources.KindReview;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.resources.SharedConfig;
import dev.pileus.model.resources.SharedKind.Impact;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The peerings of OVN networks as a kind of resource.
public record NetworkPeerKind()
        implements NetworkItemKind<NetworkPeerKind.Id, NetworkPeerKind.Update> {
    public static final NetworkPeerKind INSTANCE = new NetworkPeerKind();

    /// Identifies one side of a peering.
    public record Id(String project, String network, String name) implements NetworkItem.Id {}

    /// The content of a peer. Only its description and keys can change after its creation.
    ///
    /// @param type `remote` with an integration; otherwise `local` or empty
    public record Update(
            String description,
            Map<String, String> config,
            String type,
            String targetProject,
            String targetNetwork,
            String targetIntegration) {
        public Update {
            description = requireNonNullElse(description, "");
            config = Map.copyOf(requireNonNullElse(config, Map.of()));
            type = requireNonNullElse(type, "");
            targetProject = requireNonNullElse(targetProject, "");
            targetNetwork = requireNonNullElse(targetNetwork, "");
            targetIntegration = requireNonNullElse(targetIntegration, "");
        }

        public static Update to(String project, String network) {
            return new Update("", Map.of(), "", project, network, "");
        }

        public Update described(String text) {
            return new Update(text, config, type, targetProject, targetNetwork, targetIntegration);
        }

        /// Returns `PROJECT/NETWORK` or the integration; empty after the other side was deleted.
        public String target() {
            return targetNetwork.isEmpty()
                    ? targetIntegration
                    : targetProject + "/" + targetNetwork;
        }
    }

    @Override
    public Descriptor<Id, Update> descriptor() {
        return Descriptor.underNetwork(Id.class, Update.class, "peer");
    }

    @Override
    public String extension() {
        return "network_peer";
    }

    @Override
    public String nameField() {
        return "name";
    }

    @Override
    public Id id(Network network, String name, String member) {
        return new Id(network.project(), network.name(), name.strip());
    }

    @Override
    public SharedConfig toFields(Update update) {
        return SharedConfig.of(new ConfigUpdate(update.description(), update.config()))
                .withList(
                        "target",
                        List.of(
                                update.type(),
                                update.targetProject(),
                                update.targetNetwork(),
                                update.targetIntegration()));
    }

    @Override
    public Update fromFields(SharedConfig fields) {
        var plain = fields.asConfigUpdate();
        var target =
                fields.list("target").isEmpty()
                        ? Collections.nCopies(4, "")
                        : fields.list("target");
        return new Update(
                plain.description(),
                plain.config(),
                target.get(0),
                target.get(1),
                target.get(2),
                target.get(3));
    }

    @Override
    public List<Instance> users(Id id, ClusterImage image) {
        return ResourceKinds.NETWORK.users(id.parent(), image);
    }

    @Override
    public List<Impact> impacts(
            Id id, Instance user, List<FieldChange> changes, ClusterImage image) {
        return List.of();
    }

    @Override
    public Optional<Phrase> fault(Id id, Update content, Network network) {
        if (!NetworkAcl.isName(id.name())) {
            return Optional.of(Phrase.of("acl.bad.name"));
        }
        return content.target().isEmpty()
                        || content.target().equals(id.project() + "/" + id.network())
                ? Optional.of(Phrase.of("networks.bad.peer"))
                : Optional.empty();
    }

    /// Returns the state of a peering.
    public Remark mark(NetworkItem peer, ClusterImage image) {
        if (doubt(image).isPresent() || !(image.link() instanceof Link.Connected)) {
            return Remark.neutral("networks.mark.unknown", Phrase.of("networks.doubt.outdated"));
        }
        return switch (peer.status()) {
            case "Created" -> new Remark(Tone.OK, Phrase.of("networks.peer.created"));
            case "Pending" ->
                    missingTarget(writable(peer), image)
                            .orElseGet(() ->
                                    Remark.caution(
                                            "networks.peer.pending", writable(peer).target()));
            case "Errored" -> Remark.caution("networks.peer.errored");
            default -> Remark.neutral("networks.mark.unknown", peer.status());
        };
    }

    /// Servers accept a target that does not exist.
    private static Optional<Remark> missingTarget(Update peer, ClusterImage image) {
        return peer.targetIntegration().isEmpty()
                        && image.definitions()
                                .network(peer.targetProject(), peer.targetNetwork())
                                .filter(one -> one.type().equals("ovn"))
                                .isEmpty()
                ? Optional.of(Remark.caution("networks.peer.missing", peer.target()))
                : Optional.empty();
    }

    @Override
    public KindReview review(Id id, Optional<Update> after, ClusterImage image) {
        var present = find(id, image);
        if (after.isEmpty()) {
            return new KindReview(
                    List.of(),
                    present
                            .filter(one -> one.status().equals("Created"))
                            .map(one ->
                                    Remark.caution(
                                            "networks.peer.ends",
                                            id.network(),
                                            writable(one).target()))
                            .stream()
                            .toList(),
                    List.of());
        }
        var peer = after.get();
        if (present.isPresent()) {
            return writable(present.get()).target().equals(peer.target())
                    ? KindReview.NONE
                    : KindReview.refusal(Phrase.of("networks.peer.fixed"));
        }
        return new KindReview(
                List.of(),
                missingTarget(peer, image).stream().toList(),
                List.of(Remark.neutral("networks.peer.begins", id.network(), peer.target())));
    }
}
