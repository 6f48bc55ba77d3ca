/// Stores, validates, unpacks and packs image files on this host.
@NullMarked
package dev.pileus.runtime.images;

import org.jspecify.annotations.NullMarked;
