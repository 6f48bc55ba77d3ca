package dev.pileus.model.cluster.server;

import dev.pileus.api.Product;
import dev.pileus.api.Server;
import dev.pileus.api.TrustToken;
import java.time.Duration;
import java.time.Instant;

/// The part of [Capabilities] about trust and authorisation.
public final class AccessCapabilities {
    private final Server server;

    AccessCapabilities(Server server) {
        this.server = server;
    }

    /// Returns whether clients may have access without being in the trust store.
    public boolean hasIdentities() {
        return server.has("access_management");
    }

    /// Returns whether a service outside the cluster may hold rights on single instances.
    public boolean delegatesRights() {
        return server.config().keySet().stream().anyMatch(key -> key.contains("openfga."));
    }

    /// Returns whether unused tokens outlive the daemon that issued them. Incus and LXD hold them
    /// in its memory.
    public boolean storesTokens() {
        return server.product() == Product.PILEUS;
    }

    /// Returns whether the server can obtain and renew its certificate by ACME.
    public boolean hasAcme() {
        return server.has("acme");
    }

    /// Returns from when ACME renews a certificate: 30 days before its end, and since Incus 7.0.2
    /// after 80 % of its lifetime.
    public Instant acmeRenewal(Instant validFrom, Instant validUntil) {
        if (isIncus702OrLater()) {
            return validUntil.minus(Duration.between(validFrom, validUntil).dividedBy(5));
        }
        var monthBefore = validUntil.minus(Duration.ofDays(30));
        return monthBefore.isAfter(validFrom) ? monthBefore : validFrom;
    }

    /// Returns whether the leader's daemon may crash if ACME obtains a certificate while a member
    /// is offline, as that of Incus 7.0.2 does.
    public boolean acmeMayCrashLeader() {
        return isIncus702OrLater();
    }

    /// No extension announces the changes to ACME; this one is the newest of that release.
    private boolean isIncus702OrLater() {
        return server.product() == Product.INCUS && server.has("network_allocations_project");
    }

    /// Returns whether a scriptlet can decide what each client sees.
    public boolean hasAuthorizationScriptlet() {
        return server.has("authorization_scriptlet");
    }

    /// Returns whether the server may accept a trust password, as LXD up to 5.21 does. No extension
    /// marks its removal in 6.1, so the early releases of LXD 6 are included.
    public boolean mayTakeTrustPassword() {
        boolean lxd521 = server.has("access_management") && !server.has("auth_bearer_devlxd");
        return !Capabilities.of(server).appearsToBeIncus()
                && (lxd521 || !server.has("explicit_trust_token"));
    }

    /// Returns the lifetime of trust tokens while `core.remote_token_expiry` is unset; empty for
    /// none.
    public String defaultTrustTokenExpiry() {
        if (server.has("pileus_token_expiry")) {
            return TrustToken.DEFAULT_EXPIRY;
        }
        return server.has("ovn_nic_acceleration_parent") ? "15d" : "";
    }
}
