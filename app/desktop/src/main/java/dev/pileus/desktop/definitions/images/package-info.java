/// The form field for an image, with the catalogs of the image remotes.
@NullMarked
package dev.pileus.desktop.definitions.images;

import org.jspecify.annotations.NullMarked;
