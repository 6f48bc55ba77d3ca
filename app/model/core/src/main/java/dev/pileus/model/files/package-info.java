/// Reads, locks and replaces the console's files on this computer, and moves damaged ones aside.
/// Start with [JsonFile], and with [JsonFormat], which converts between a value and the text of
/// such a file.
@NullMarked
package dev.pileus.model.files;

import org.jspecify.annotations.NullMarked;
