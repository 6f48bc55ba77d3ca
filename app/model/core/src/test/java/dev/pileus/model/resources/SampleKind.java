package dev.pileus.model.resources;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Instance;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.NestedSubject;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.resources.SharedKind.Impact;
import java.util.List;
import java.util.Map;

/// A kind that lives under a network, and that no real server has.
public record SampleKind()
        implements CollectionKind<SampleKind.Id, SampleKind.Sample, ConfigUpdate> {
    public static final Id WEB = new Id("shop", "br0", "web");
    public static final String LIST = "/1.0/networks/br0/samples";

    public record Id(String project, String network, String name) implements NestedSubject {
        @Override
        public Subject parent() {
            return new Entity.Network(project, network);
        }
    }

    public record Sample(String project, String name, String description, List<String> usedBy) {}

    /// Returns a copy of the image that lists [#WEB].
    public static ClusterImage listed(ClusterImage image, String description, String... usedBy) {
        return ResourceLists.add(
                image,
                new SampleKind(),
                List.of(new Sample("shop", "web", description, List.of(usedBy))));
    }

    /// Returns whether the product ships texts for a noun of events: for all but this kind's.
    public static boolean hasTexts(String noun) {
        return !noun.equals(new SampleKind().eventNoun());
    }

    @Override
    public Descriptor<Id, ConfigUpdate> descriptor() {
        return new Descriptor<>(
                Id.class,
                ConfigUpdate.class,
                "sample",
                "networks/*/samples",
                "network sample",
                UnreadPart.Part.NETWORKS,
                "features.networks");
    }

    @Override
    public String extension() {
        return "sample";
    }

    @Override
    public Class<Sample> type() {
        return Sample.class;
    }

    @Override
    public List<String> path(Id id) {
        return List.of("networks", id.network(), "samples", id.name());
    }

    @Override
    public List<Sample> list(ServerApi server) {
        return server.collections().list(path(WEB).subList(0, 3), WEB.project(), type());
    }

    @Override
    public Id subject(Sample one) {
        return new Id(one.project(), WEB.network(), one.name());
    }

    @Override
    public ConfigUpdate writable(Sample one) {
        return new ConfigUpdate(one.description(), Map.of());
    }

    @Override
    public List<String> usedBy(Sample one) {
        return one.usedBy();
    }

    @Override
    public SharedConfig toFields(ConfigUpdate update) {
        return SharedConfig.of(update);
    }

    @Override
    public ConfigUpdate fromFields(SharedConfig fields) {
        return fields.asConfigUpdate();
    }

    @Override
    public List<Instance> users(Id id, ClusterImage image) {
        return List.of();
    }

    @Override
    public List<Impact> impacts(
            Id id, Instance user, List<FieldChange> changes, ClusterImage image) {
        return List.of();
    }
}
