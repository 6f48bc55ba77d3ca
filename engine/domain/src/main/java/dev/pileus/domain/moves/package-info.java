/// Migration of instances between members. An instance is complete on exactly one member at any
/// moment (contract 15.4).
///
/// An instance's location is stored in its row in `instances`. A migration inserts a row into
/// `instances_copies` before it sends the first byte; a single write then makes that copy the
/// instance and the source's files the copy. After a failure at any point, that table shows each
/// member which files to delete ([StaleCopies]).
@NullMarked
package dev.pileus.domain.moves;

import org.jspecify.annotations.NullMarked;
