package dev.pileus.domain.members;

/// The identity and address of a member to which messages can be sent.
public interface RemoteMember {
    long id();

    String name();

    /// `host:port`.
    String address();
}
