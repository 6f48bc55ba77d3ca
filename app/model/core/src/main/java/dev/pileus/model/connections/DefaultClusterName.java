package dev.pileus.model.connections;

/// Names a cluster that has no name of its own.
public final class DefaultClusterName {
    private static final int DIGITS = 4;

    private DefaultClusterName() {}

    /// Returns a name that is the same through every member, and differs between clusters.
    ///
    /// @param fingerprint that of the cluster's certificate
    public static String of(String fingerprint) {
        return fingerprint.length() < DIGITS
                ? "cluster"
                : "cluster-" + fingerprint.substring(0, DIGITS);
    }
}
