/// Puts files of a backup back into an instance. Start with [PutBackRequest]; [FileComparison]
/// decides what is written, and [PutBackTask] writes it.
@NullMarked
package dev.pileus.model.backup.putback;

import org.jspecify.annotations.NullMarked;
