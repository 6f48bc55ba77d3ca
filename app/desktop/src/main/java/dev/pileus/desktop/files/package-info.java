/// Provides the file browser that instances and backups share. Start with [FileBrowser], which
/// lists and downloads the files of a [FileSource].
@NullMarked
package dev.pileus.desktop.files;

import org.jspecify.annotations.NullMarked;
