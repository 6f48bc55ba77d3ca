/// Pauses or stops instances around a piece of work, and always resumes them. The run itself does
/// that through its [Interruption], its child process ([Watchdog]) does it if the run is killed,
/// and any later run does it by the instance's `PauseMark` if the computer or its link dies. Moves
/// set the same mark, through `MarkedStop`.
@NullMarked
package dev.pileus.model.backup.pause;

import org.jspecify.annotations.NullMarked;
