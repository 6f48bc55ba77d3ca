package dev.pileus.domain.members;

import dev.pileus.domain.Schema;

/// A member's version: the newest database schema it supports and its number of API extensions.
public record MemberVersion(int schema, int apiExtensions) {
    /// Returns whether this version has a newer database schema than the running program, so that a
    /// member with it waits for the cluster upgrade instead of serving requests.
    public boolean isAheadOfThisProgram() {
        return schema > Schema.version();
    }

    /// The release name and version of this program.
    ///
    /// @param name such as `0.1.0+1a2b3c4d`; differs between builds and is never compared
    public record EngineRelease(String name, MemberVersion version) {}
}
