/// Pauses or stops instances around a piece of work, and always gives them back.
///
/// Three parties can resume an instance: the run itself (`Interruption`), its child process if the
/// run is killed (`Watchdog`), and any later run if the computer or its link dies (`PauseMark`).
/// Moves set the same mark, through `StopMarks`.
@NullMarked
package dev.pileus.model.backup.pause;

import org.jspecify.annotations.NullMarked;
