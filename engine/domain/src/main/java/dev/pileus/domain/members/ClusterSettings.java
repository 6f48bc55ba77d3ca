package dev.pileus.domain.members;

import dev.pileus.domain.config.ConfigValues;
import dev.pileus.domain.config.Expiry;
import dev.pileus.domain.members.roles.RoleAssignment.RoleLimits;
import java.time.Duration;
import java.time.Instant;

/// The cluster configuration keys that affect membership (contract 12.1).
public interface ClusterSettings {
    /// Returns the maximum numbers of database voters and stand-bys, from `cluster.max_voters` and
    /// `cluster.max_standby`.
    RoleLimits roleLimits();

    /// Returns `cluster.offline_threshold`, the time without a response after which a member counts
    /// as offline.
    Duration offlineThreshold();

    /// Returns when a token issued at the given instant expires, per `cluster.join_token_expiry`.
    Instant joinTokenExpiry(Instant from);

    /// Reads the values from the server configuration.
    ///
    /// @param settings the cluster-wide configuration
    record ConfiguredCluster(ConfigValues settings) implements ClusterSettings {
        @Override
        public RoleLimits roleLimits() {
            return new RoleLimits(
                    settings.number("cluster.max_voters"), settings.number("cluster.max_standby"));
        }

        @Override
        public Duration offlineThreshold() {
            return Duration.ofSeconds(settings.number("cluster.offline_threshold"));
        }

        @Override
        public Instant joinTokenExpiry(Instant from) {
            return Expiry.after(from, settings.value("cluster.join_token_expiry"))
                    .orElse(Instant.MAX);
        }
    }
}
