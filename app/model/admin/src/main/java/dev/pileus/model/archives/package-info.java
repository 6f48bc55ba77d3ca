/// Moves the archives of instances and custom volumes between a server and this computer, and plans
/// the import of such a file. Start with [ArchiveExport], which fetches every archive, and
/// [ArchiveUpload], which sends every one. The subpackage `twins` keeps a copy from harming its
/// original.
@NullMarked
package dev.pileus.model.archives;

import org.jspecify.annotations.NullMarked;
