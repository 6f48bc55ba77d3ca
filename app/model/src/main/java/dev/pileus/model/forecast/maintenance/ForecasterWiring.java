package dev.pileus.model.forecast.maintenance;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.forecast.ServerRules;
import dev.pileus.model.forecast.scriptlet.ScriptletSetup;

/// Keeps the provider of [Forecaster], which must be public, out of the API.
final class ForecasterWiring {
    private ForecasterWiring() {}

    public static final class Provider implements Forecaster {
        @Override
        public MaintenanceForecast<EvacuationPlan> evacuation(
                ClusterImage image, String member, EvacuationMode mode, String remote) {
            var rules = ServerRules.of(image.server());
            var scriptlet = ScriptletSetup.saved(image);
            return new EvacuationForecaster(image, member, mode, remote, rules, scriptlet).plan();
        }

        @Override
        public MaintenanceForecast<RestorePlan> restore(
                ClusterImage image, String member, RestoreMode mode, String remote) {
            var rules = ServerRules.of(image.server());
            return new RestoreForecaster(image, member, mode, remote, rules).plan();
        }

        @Override
        public RemovalAssessment removal(ClusterImage image, String member, String remote) {
            return RemovalForecast.assess(image, member, remote);
        }

        @Override
        public RebootAssessment reboot(ClusterImage image, String member) {
            return RebootReader.read(image, member);
        }
    }
}
