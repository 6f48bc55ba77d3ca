/// Finds the image for an instance, in the cluster or on a remote. Start with [LocalImages] for the
/// cluster, and with [ImageRemotes] and [RemoteCatalog] for the remotes.
@NullMarked
package dev.pileus.model.definitions.images;

import org.jspecify.annotations.NullMarked;
