/// Reads and rewrites tarballs without unpacking them, in agreement with GNU tar. Start with
/// [TarReader] and [TarRewriter].
@NullMarked
package dev.pileus.base.tar;

import org.jspecify.annotations.NullMarked;
