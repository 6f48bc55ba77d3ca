package dev.pileus.model.request;

import dev.pileus.api.StorageVolume;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.ClusterImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/// Converts between the released [PlanningContext] and the planner's [PlanFacts].
public final class Contexts {
    private static final Need<PlanningContext> BASE = new Needs.Connections();

    private Contexts() {}

    /// Reads all that a request needs; blocks.
    public static PlanFacts read(Plannable request, Sources sources, ClusterImage image) {
        return Planner.read(Requests.of(request), sources, local(sources, image));
    }

    /// Returns the facts that take no request to a server.
    public static PlanFacts local(Sources sources, ClusterImage image) {
        return PlanFacts.of(image, sources.remote()).with(BASE, BASE.read(sources, image));
    }

    /// Returns the facts that a view has from listing the volumes of a pool.
    public static PlanFacts listed(ClusterImage image, String pool, List<StorageVolume> volumes) {
        return PlanFacts.of(image, "")
                .with(
                        new Needs.Volumes(Set.of(pool)),
                        context -> context.withVolumes(Map.of(pool, volumes)));
    }

    /// Unwraps the context that a released entry point was given.
    public static PlanFacts facts(ClusterImage image, PlanningContext context) {
        var values =
                context.certificateListener() instanceof Carrier carrier
                        ? carrier.values()
                        : Map.<Need<?>, Object>of();
        return new PlanFacts(image, context.remote(), values).with(BASE, context);
    }

    /// Returns the facts that the released requests need, which are components of the context.
    public static PlanningContext plain(PlanFacts facts) {
        var context = facts.find(BASE).orElseGet(() -> PlanningContext.of(facts.remote()));
        for (var need : facts.values().keySet()) {
            if (need instanceof Needs.Part part) {
                context = facts.get(part).apply(context);
            }
        }
        return context;
    }

    /// Wraps all facts in a context that a released entry point returns.
    public static PlanningContext of(PlanFacts facts) {
        var context = plain(facts);
        var others = new HashMap<>(facts.values());
        others.keySet().removeIf(need -> need instanceof Needs.Part || need.equals(BASE));
        return others.isEmpty()
                ? context
                : context.withCertificateListener(
                        new Carrier(context.certificateListener(), others));
    }

    /// Holds the values for which the released record has no component, and cannot gain one.
    private record Carrier(Consumer<String> listener, Map<Need<?>, Object> values)
            implements Consumer<String> {
        @Override
        public void accept(String certificate) {
            listener.accept(certificate);
        }
    }
}
