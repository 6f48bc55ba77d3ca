package dev.pileus.runtime;

import dev.pileus.api.ApiException;
import dev.pileus.base.ThisSystem;

/// Refuses what the members of a sandbox on Windows or macOS cannot do.
public final class LinuxOnly {
    private LinuxOnly() {}

    /// Throws 400 unless this host runs Linux.
    ///
    /// @param work the subject of the error's sentence, such as `Storing an image`
    public static void require(String work) {
        if (!ThisSystem.isLinux()) {
            throw refusal(work);
        }
    }

    public static ApiException refusal(String work) {
        return new ApiException(400, work + " needs a member that runs on Linux");
    }
}
