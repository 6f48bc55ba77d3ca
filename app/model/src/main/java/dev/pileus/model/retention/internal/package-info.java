/// Decides which backups to keep, and deletes the others.
@NullMarked
package dev.pileus.model.retention.internal;

import org.jspecify.annotations.NullMarked;
