/// The entries of the catalogs of image servers.
@NullMarked
package dev.pileus.client.images.internal;

import org.jspecify.annotations.NullMarked;
