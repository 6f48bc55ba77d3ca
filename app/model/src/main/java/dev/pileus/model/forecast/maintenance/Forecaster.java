package dev.pileus.model.forecast.maintenance;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.RestoreMode;
import java.util.ServiceLoader;

/// Computes typed forecasts. Its implementation is loaded as a service, since it cannot leave the
/// released package, whose signatures name its enums, and no public signature there may name these
/// types.
public interface Forecaster {
    Forecaster INSTANCE =
            ServiceLoader.load(Forecaster.class, Forecaster.class.getClassLoader())
                    .findFirst()
                    .orElseThrow();

    MaintenanceForecast<EvacuationPlan> evacuation(
            ClusterImage image, String member, EvacuationMode mode, String remote);

    MaintenanceForecast<RestorePlan> restore(
            ClusterImage image, String member, RestoreMode mode, String remote);

    RemovalAssessment removal(ClusterImage image, String member, String remote);

    RebootAssessment reboot(ClusterImage image, String member);
}
