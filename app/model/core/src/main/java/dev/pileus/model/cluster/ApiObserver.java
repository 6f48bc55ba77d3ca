package dev.pileus.model.cluster;

import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.UnreadPart.Part;
import java.time.InstantSource;
import java.util.Set;

/// Reads one value of the [Observations] through the REST API: once for a fresh image, and
/// repeatedly for a live one.
public interface ApiObserver {
    /// Returns the parts that must have been read first. A live image is observed again after each
    /// read of one of them, so do not name the members, which are read every few seconds.
    Set<Part> needs();

    /// Reads the value; blocks. A failed request is recorded in the value, not thrown.
    ///
    /// @param api has no failover, and the timeout of a request to one member
    /// @param image holds the previous value, if the image is live
    Record observe(ServerApi api, ClusterImage image, InstantSource time)
            throws InterruptedException;
}
