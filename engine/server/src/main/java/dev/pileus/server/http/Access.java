package dev.pileus.server.http;

import dev.pileus.domain.caller.Caller;

/// The authorization that a route requires.
public enum Access {
    /// Admits any caller, including untrusted ones.
    PUBLIC,
    /// Any trusted caller; a restricted client only for its own projects.
    PROJECT,
    /// Any trusted caller; the route itself filters out what a restricted client may not see.
    CLIENT,
    /// Unrestricted callers only.
    TRUSTED,
    /// Requests from other cluster members only, including those that they forward.
    MEMBER;

    /// Returns whether a caller may use a route with this access level.
    ///
    /// @param project the project that the request addresses
    boolean admits(Caller caller, String project) {
        return switch (this) {
            case PUBLIC -> true;
            case PROJECT -> caller.mayUse(project);
            case CLIENT -> caller.isTrusted();
            case TRUSTED -> caller.isUnrestricted();
            case MEMBER -> caller.isMember();
        };
    }
}
