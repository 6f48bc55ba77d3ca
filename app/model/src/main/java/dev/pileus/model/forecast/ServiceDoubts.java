package dev.pileus.model.forecast;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.hosts.services.HostService;
import dev.pileus.model.hosts.services.HostServices;
import dev.pileus.model.hosts.services.ServiceAnswer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Expresses the objections of [HostServices] as cases of the released [Doubt].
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

    public static List<Doubt> of(
            Map<HostService, ServiceAnswer> answers, List<String> inManagedCeph) {
        return answers.entrySet().stream()
                .filter(one -> !one.getValue().isYes())
                .map(one ->
                        one.getKey().equals(HostServices.MANAGED_CEPH)
                                        && one.getValue().at().isEmpty()
                                ? new Doubt.CephUnasked(inManagedCeph)
                                : doubt(one.getKey()))
                .toList();
    }

    /// Returns a doubt for each list that is not current, and may hide a service.
    public static List<Doubt> unread(ClusterImage image) {
        return Stream.of(Part.POOLS, Part.NETWORKS)
                .flatMap(list -> Doubt.about(image, list).stream())
                .toList();
    }

    /// Returns the service for which a doubt stands; empty for any other doubt.
    public static Optional<HostService> service(Doubt doubt) {
        return doubt instanceof Doubt.CephUnasked
                ? Optional.of(HostServices.MANAGED_CEPH)
                : Stream.concat(HostServices.ALL.stream(), Stream.of(HostServices.DAEMON_START))
                        .filter(one -> doubt(one).equals(doubt))
                        .findFirst();
    }

    private static Doubt doubt(HostService service) {
        var trouble = new Trouble.NoAnswer("No consent from " + service.id());
        return new Doubt.Unread(new UnreadPart(service.part(), trouble));
    }
}
