/// Reads the expected results of a plan back from the server, without knowing any feature. Start
/// with [Postcondition], which is one such result, and [ReadBack], which collects and checks those
/// of a run.
@NullMarked
package dev.pileus.model.change.readback;

import org.jspecify.annotations.NullMarked;
