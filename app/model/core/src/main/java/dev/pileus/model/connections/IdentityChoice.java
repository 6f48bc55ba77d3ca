package dev.pileus.model.connections;

import dev.pileus.trust.IdentityFiles;

/// Selects how the console identifies itself to a server.
public sealed interface IdentityChoice {
    /// The console's own certificate.
    record Own() implements IdentityChoice {}

    /// A certificate and key in the files of another program, usually a stock client. Never
    /// written.
    record Files(IdentityFiles files) implements IdentityChoice {}

    /// Single sign-on instead of a client certificate; see [Logins].
    record SignOn() implements IdentityChoice {}
}
