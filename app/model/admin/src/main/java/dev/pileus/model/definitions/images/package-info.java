/// Finds the image for an instance: in the cluster, or in the catalog of a remote.
@NullMarked
package dev.pileus.model.definitions.images;

import org.jspecify.annotations.NullMarked;
