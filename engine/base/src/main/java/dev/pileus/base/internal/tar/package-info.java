/// Reads tarballs without unpacking them, in agreement with GNU tar.
@NullMarked
package dev.pileus.base.internal.tar;

import org.jspecify.annotations.NullMarked;
