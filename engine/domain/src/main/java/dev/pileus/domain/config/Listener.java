package dev.pileus.domain.config;

/// Controls the address on which this member listens for clients.
public interface Listener {
    /// Rebinds the listener, and returns once it listens on the new address.
    ///
    /// @param address `host:port`; empty to stop listening
    /// @throws dev.pileus.api.ApiException 500 if binding fails; the previous address stays in use
    void moveTo(String address);
}
