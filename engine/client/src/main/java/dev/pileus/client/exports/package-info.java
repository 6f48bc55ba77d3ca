/// Describes an export whose caller reads the archive itself. [ExportSource] names what is
/// exported, and a [DownloadReader] consumes it as it arrives.
@NullMarked
package dev.pileus.client.exports;

import org.jspecify.annotations.NullMarked;
