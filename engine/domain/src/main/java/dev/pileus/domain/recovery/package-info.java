/// Keeps a record beside each instance's files, and rebuilds the database's rows from the pools.
/// Start with [RecordWriter] for the records, and with [RecoveryService] for the recovery.
@NullMarked
package dev.pileus.domain.recovery;

import org.jspecify.annotations.NullMarked;
