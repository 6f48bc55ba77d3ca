/// Browses the archives of a backup, and gets single files and folders out of them. Start with
/// [FileIndex], which lists the files of an archive, and [LocalExtraction], which copies them to
/// this computer.
@NullMarked
package dev.pileus.model.backup.files;

import org.jspecify.annotations.NullMarked;
