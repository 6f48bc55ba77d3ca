/// Provides the plumbing that all modules share, with one class for each job, such as running a
/// program, writing a file or parsing a size. Start with [Subprocess] and [DurableFiles]. The
/// subpackage `tar` reads and rewrites tarballs.
@NullMarked
package dev.pileus.base;

import org.jspecify.annotations.NullMarked;
