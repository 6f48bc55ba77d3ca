package dev.pileus.server.http.routes;

import java.util.Locale;

/// The product that this server reports itself as, chosen so that each client gets the dialect it
/// understands. The features are the same for all.
enum ProductIdentity {
    INCUS,
    LXD,
    PILEUS;

    /// Returns the product that this server reports itself as to a client with this `User-Agent`.
    ///
    /// @param userAgent such as `LXD 5.0.2 (Linux; x86_64)`
    static ProductIdentity towards(String userAgent) {
        var client = userAgent.toLowerCase(Locale.ROOT);
        if (client.startsWith("lxd") || client.startsWith("terraform-provider-lxd")) {
            return LXD;
        }
        return client.startsWith("pileus") ? PILEUS : INCUS;
    }

    /// Returns the value of `environment.server`.
    String server() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Returns the version of the product whose API the client expects. It has no suffix, since the
    /// Terraform providers refuse a pre-release.
    ///
    /// @param own the version of this build
    String version(String own) {
        return switch (this) {
            case INCUS -> "7.0.0";
            case LXD -> "5.0.0";
            case PILEUS -> own;
        };
    }

    /// Returns the value shown in place of a secret configuration value: the boolean `true` as in
    /// LXD, or the string `"true"`, since the Incus client reads only strings.
    Object secret() {
        return this == LXD ? (Object) true : "true";
    }
}
