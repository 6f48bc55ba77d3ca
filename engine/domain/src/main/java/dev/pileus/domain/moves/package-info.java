/// Migration of instances between members. An instance is complete on exactly one member at any
/// moment (contract 15.4).
///
/// An instance's location is stored in its row in `instances`. A migration records the target's
/// files in `instances_copies` before it sends the first byte. A single write then changes the
/// location to the target, and records the source's files there instead, as stale. After a failure
/// at any point, that table shows each member which files to delete ([StaleCopies]).
@NullMarked
package dev.pileus.domain.moves;

import org.jspecify.annotations.NullMarked;
