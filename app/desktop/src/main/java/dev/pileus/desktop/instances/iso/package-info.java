/// Uploading, choosing and ejecting ISO files.
@NullMarked
package dev.pileus.desktop.instances.iso;

import org.jspecify.annotations.NullMarked;
