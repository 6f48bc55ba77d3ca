package dev.pileus.model.resources;

import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.client.Timeouts;
import dev.pileus.model.cluster.ApiObserver;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.forecast.Doubt;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The observed lists of the [CollectionKind]s.
public record ResourceLists(Map<CollectionKind<?, ?, ?>, Listed> lists) {
    public ResourceLists {
        lists = Map.copyOf(lists);
    }

    /// The resources as last read, and why they may not be current.
    public record Listed(List<?> resources, Optional<Doubt> doubt) {}

    /// Returns a copy of the image with the current list of a kind.
    public static <T> ClusterImage add(
            ClusterImage image, CollectionKind<?, T, ?> kind, List<T> resources) {
        var lists = new HashMap<>(all(image));
        lists.put(kind, new Listed(List.copyOf(resources), Optional.empty()));
        return image.withObservation(new ResourceLists(lists));
    }

    static Listed of(ClusterImage image, CollectionKind<?, ?, ?> kind) {
        return all(image)
                .getOrDefault(
                        kind,
                        new Listed(
                                List.of(),
                                Optional.of(new Doubt.Pending(kind.descriptor().part()))));
    }

    private static Map<CollectionKind<?, ?, ?>, Listed> all(ClusterImage image) {
        return image.observations()
                .get(ResourceLists.class)
                .map(ResourceLists::lists)
                .orElse(Map.of());
    }

    /// Lists the kinds that the server has. A list that cannot be read keeps its last resources.
    public static final class Observer implements ApiObserver {
        /// Longer than that of a probe, since servers search all instances to fill in `used_by`.
        private static final Duration TIMEOUT = Duration.ofSeconds(30);

        @Override
        public Set<Part> needs() {
            return ResourceKinds.COLLECTIONS.stream()
                    .map(kind -> kind.descriptor().part())
                    .collect(Collectors.toSet());
        }

        @Override
        public ResourceLists observe(ServerApi api, ClusterImage image, InstantSource time) {
            var patient = api.within(new Timeouts(TIMEOUT, TIMEOUT, TIMEOUT));
            return new ResourceLists(
                    ResourceKinds.COLLECTIONS.stream()
                            .filter(kind -> kind.isSupported(image))
                            .collect(
                                    Collectors.toMap(
                                            kind -> kind, kind -> read(kind, patient, image))));
        }

        private static Listed read(
                CollectionKind<?, ?, ?> kind, ServerApi api, ClusterImage image) {
            var part = kind.descriptor().part();
            var last = of(image, kind).resources();
            try {
                return new Listed(
                        image.isCurrent(part) ? kind.list(api, image) : last,
                        Doubt.about(image, part));
            } catch (ClientException failure) {
                return new Listed(
                        last,
                        Optional.of(new Doubt.Unread(new UnreadPart(part, Trouble.of(failure)))));
            }
        }
    }
}
