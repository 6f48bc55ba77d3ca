/// Exports and imports instances and custom volumes in the archive format of Incus, and manages the
/// backups that members store.
@NullMarked
package dev.pileus.domain.backups;

import org.jspecify.annotations.NullMarked;
