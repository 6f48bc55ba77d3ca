/// Reads what a dead member or a standalone server holds, and decides where each part of it comes
/// back from after a join. Start with [MemberRecords] and [DataOrigins].
@NullMarked
package dev.pileus.model.join.data;

import org.jspecify.annotations.NullMarked;
