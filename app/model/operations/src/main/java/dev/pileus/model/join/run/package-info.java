/// Holds the steps of a join or replacement, and the journal from which they resume. Start with
/// [JoinRun], which all steps share, [ServerJoin], which joins the server, and [JoinJournal].
@NullMarked
package dev.pileus.model.join.run;

import org.jspecify.annotations.NullMarked;
