package dev.pileus.model.cluster.live;

import dev.pileus.model.cluster.ApiObserver;
import dev.pileus.model.cluster.IdentityView;
import dev.pileus.model.cluster.state.AvailabilityObserver;
import dev.pileus.model.cluster.state.JoinTimes;
import dev.pileus.model.cluster.state.OvnObserver;
import dev.pileus.model.cluster.state.PlacementGroups;
import dev.pileus.model.cluster.state.StoredBackups;
import dev.pileus.model.cluster.state.UsageObserver;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/// The registry of all [ApiObserver]s. Those of the subjects above `cluster` are services.
public final class ApiObservers {
    public static final List<ApiObserver> ALL =
            Stream.concat(
                            Stream.of(
                                    new OvnObserver(),
                                    JoinTimes.OBSERVER,
                                    new AvailabilityObserver(),
                                    new UsageObserver(),
                                    new StoredBackups.Observer(),
                                    new PlacementGroups.Observer(),
                                    new IdentityView.Observer()),
                            ServiceLoader.load(
                                            ApiObserver.class, ApiObserver.class.getClassLoader())
                                    .stream()
                                    .map(ServiceLoader.Provider::get))
                    .toList();

    private ApiObservers() {}
}
