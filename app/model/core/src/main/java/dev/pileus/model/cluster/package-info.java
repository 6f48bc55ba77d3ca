/// Describes one cluster as an immutable [ClusterImage], whose changes are a [ClusterDelta] and
/// whose objects are each named by an [Entity]. The subpackage `live` keeps the image current,
/// `server` tells what the server can do, and `state` and `ties` derive further facts from it. The
/// subpackages `figures` and `operations` follow resource usage and running operations.
@NullMarked
package dev.pileus.model.cluster;

import org.jspecify.annotations.NullMarked;
