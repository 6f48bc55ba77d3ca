package dev.pileus.domain.instances;

import dev.pileus.api.ApiException;
import java.util.OptionalLong;

/// Reports which containers on this member's host are running.
public interface Pids {
    /// Returns the host PID of a container's init process, or empty if the container is stopped.
    ///
    /// @param handle the handle of the `HostedInstance`
    OptionalLong pid(String handle);

    /// Checks that the container has not stopped since its PID was read, since another instance may
    /// have taken its name.
    ///
    /// @param first the init PID that was read earlier
    /// @throws ApiException 400 if the PID has changed
    default void requireSame(String handle, OptionalLong first) {
        if (!pid(handle).equals(first)) {
            throw new ApiException(400, "Instance is not running");
        }
    }

    /// Returns whether the container is frozen.
    boolean isFrozen(String handle);
}
