package dev.pileus.model.internal.wiring;

import dev.pileus.api.StorageVolume;
import dev.pileus.model.internal.planning.Need;
import dev.pileus.model.internal.planning.PlanFacts;
import dev.pileus.model.internal.planning.Planner;
import dev.pileus.model.internal.planning.Sources;
import dev.pileus.model.request.Plannable;
import dev.pileus.model.request.PlanningContext;
import dev.pileus.model.store.ClusterImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/// Converts between the released [PlanningContext] and the planner's [PlanFacts].
public final class Contexts {
    private static final Need<PlanningContext> BASE = new Needs.Connections();

    private Contexts() {}

    /// Implements `PlanInputs.contextFor`; blocks.
    public static PlanningContext read(Plannable request, Sources sources, ClusterImage image) {
        return of(Planner.read(Requests.of(request), sources, local(sources, image)));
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

    public static PlanFacts facts(ClusterImage image, PlanningContext context) {
        var values =
                context.certificateListener() instanceof Carrier carrier
                        ? carrier.values()
                        : Map.<Need<?>, Object>of();
        return new PlanFacts(image, context.remote(), values).with(BASE, context);
    }

    public static PlanningContext of(PlanFacts facts) {
        var context = facts.find(BASE).orElseGet(() -> PlanningContext.of(facts.remote()));
        var others = new HashMap<Need<?>, Object>();
        for (var entry : facts.values().entrySet()) {
            if (entry.getKey() instanceof Needs.Part part) {
                context = facts.get(part).apply(context);
            } else if (!entry.getKey().equals(BASE)) {
                others.put(entry.getKey(), entry.getValue());
            }
        }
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
