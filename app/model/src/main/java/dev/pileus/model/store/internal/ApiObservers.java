package dev.pileus.model.store.internal;

import java.util.List;

/// The registry of all [ApiObserver]s.
public final class ApiObservers {
    public static final List<ApiObserver> ALL =
            List.of(
                    new OvnObserver(),
                    JoinTimes.OBSERVER,
                    new AvailabilityObserver(),
                    new UsageObserver(),
                    new EvacuatedBackups.Observer(),
                    new PlacementGroups.Observer(),
                    new IdentityView.Observer());

    private ApiObservers() {}
}
