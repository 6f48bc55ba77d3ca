/// The format of backups, the interface of their stores, and the store in a local folder.
@NullMarked
package dev.pileus.model.backup.store;

import org.jspecify.annotations.NullMarked;
