package dev.pileus.domain.members;

/// A member's version: the newest database schema it supports and its number of API extensions.
public record MemberVersion(int schema, int apiExtensions) {
    /// Returns whether the other version has a newer schema or more API extensions.
    boolean isBehind(MemberVersion other) {
        return schema < other.schema || apiExtensions < other.apiExtensions;
    }

    static MemberVersion newer(MemberVersion one, MemberVersion other) {
        return new MemberVersion(
                Math.max(one.schema, other.schema),
                Math.max(one.apiExtensions, other.apiExtensions));
    }

    /// The release name and version of this program.
    ///
    /// @param name such as `0.1.0`
    public record EngineRelease(String name, MemberVersion version) {}
}
