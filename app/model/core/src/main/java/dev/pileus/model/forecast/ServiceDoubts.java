package dev.pileus.model.forecast;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.hosts.services.HostService;
import dev.pileus.model.hosts.services.HostServices;
import dev.pileus.model.hosts.services.ServiceAnswer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Expresses the objections of [HostServices] as [Doubt]s.
public final class ServiceDoubts {
    private ServiceDoubts() {}

    /// Returns a doubt for each service that has not said yes, and for each of [#unread].
    public static List<Doubt> about(ClusterImage image, Collection<String> away) {
        var marked =
                away.stream()
                        .filter(name -> HostServices.MANAGED_CEPH.needsAsking(image, name))
                        .sorted()
                        .toList();
        return Stream.concat(
                        of(HostServices.without(image, away), marked).stream(),
                        unread(image).stream())
                .toList();
    }

    private static List<Doubt> of(
            Map<HostService, ServiceAnswer> answers, List<String> inManagedCeph) {
        return answers.entrySet().stream()
                .filter(entry -> !entry.getValue().isYes())
                .<Doubt>map(entry ->
                        entry.getKey().equals(HostServices.MANAGED_CEPH)
                                        && entry.getValue().at().isEmpty()
                                ? new Doubt.CephUnasked(inManagedCeph)
                                : new Doubt.NoConsent(entry.getKey()))
                .toList();
    }

    /// Returns a doubt for each list that is not current, and may hide a service.
    public static List<Doubt> unread(ClusterImage image) {
        return Stream.of(Part.POOLS, Part.NETWORKS)
                .flatMap(list -> Doubt.about(image, list).stream())
                .toList();
    }
}
