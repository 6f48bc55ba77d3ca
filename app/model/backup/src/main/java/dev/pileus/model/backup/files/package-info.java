/// Browses the archives of a backup, and gets single files and folders out of them.
@NullMarked
package dev.pileus.model.backup.files;

import org.jspecify.annotations.NullMarked;
