/// Writes, checks and unpacks backup archives with GNU tar, and stores them on the host.
@NullMarked
package dev.pileus.runtime.backups;

import org.jspecify.annotations.NullMarked;
