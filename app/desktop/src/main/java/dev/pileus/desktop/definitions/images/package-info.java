/// Provides the form field for an image, with the catalogs of the image remotes. Start with
/// [ImageInputs].
@NullMarked
package dev.pileus.desktop.definitions.images;

import org.jspecify.annotations.NullMarked;
