/// Executes a rolling maintenance, which updates, reboots or runs a command on one member after the
/// other. [RollingRunner] starts and steers a run, and [RunMachine] decides each step from the
/// saved state and fresh data alone, so that a run resumes wherever the console was ended. The
/// subpackage `state` holds the request, the state and its file, `plan` the preview and the rules,
/// and `report` the texts.
@NullMarked
package dev.pileus.model.rolling;

import org.jspecify.annotations.NullMarked;
