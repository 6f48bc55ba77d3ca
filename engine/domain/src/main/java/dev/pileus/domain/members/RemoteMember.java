package dev.pileus.domain.members;

/// The identity and address of a member to which messages can be sent.
public interface RemoteMember {
    long id();

    String name();

    /// Returns the member's cluster address as `host:port`.
    String address();
}
