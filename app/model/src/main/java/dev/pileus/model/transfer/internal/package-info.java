/// Copies, refreshes and moves an instance to another cluster. Start at `TransferRequest`.
@NullMarked
package dev.pileus.model.transfer.internal;

import org.jspecify.annotations.NullMarked;
