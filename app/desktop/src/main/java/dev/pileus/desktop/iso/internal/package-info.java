/// Uploading, choosing and ejecting ISO files.
@NullMarked
package dev.pileus.desktop.iso.internal;

import org.jspecify.annotations.NullMarked;
