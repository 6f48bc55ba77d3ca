package dev.pileus.domain;

/// The identity of the local cluster member in the database. It changes when the server enables
/// clustering, joins or is renamed, so values must not be cached. Thread-safe.
public interface ThisMember {
    /// What a standalone server is called in `location` and in the table `nodes`.
    String STANDALONE = "none";

    /// Returns the member's id in the table `nodes`.
    long id();

    /// Returns this member's name, or [#STANDALONE] while the server is not clustered.
    String name();

    default boolean isClustered() {
        return !name().equals(STANDALONE);
    }

    /// Returns the fixed identity of a server that is not clustered.
    static ThisMember standalone() {
        return new ThisMember() {
            @Override
            public long id() {
                return 1;
            }

            @Override
            public String name() {
                return STANDALONE;
            }
        };
    }
}
