/// Reads tarballs without unpacking them, in agreement with GNU tar.
@NullMarked
package dev.pileus.base.tar;

import org.jspecify.annotations.NullMarked;
