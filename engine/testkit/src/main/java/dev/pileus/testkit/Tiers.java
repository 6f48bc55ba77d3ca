package dev.pileus.testkit;

/// The JUnit tags that decide which integration tests belong to the default run. The tag
/// expressions are the property `default.tests` of the POMs.
final class Tiers {
    /// The tag of [DefaultRun].
    static final String DEFAULT = "default";

    /// The tag of tests that need a real cluster.
    static final String CLUSTER = "cluster";

    /// The tag of [Slow].
    static final String SLOW = "slow";

    private Tiers() {}
}
