/// Reads a cluster into its image, and keeps that current by events, polling and probes of the
/// members. Start with [LiveCluster], which publishes each new image to its subscribers.
/// [FreshImage] reads a cluster only once.
@NullMarked
package dev.pileus.model.cluster.live;

import org.jspecify.annotations.NullMarked;
