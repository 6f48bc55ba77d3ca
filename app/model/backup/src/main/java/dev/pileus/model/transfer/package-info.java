/// Copies, refreshes and moves an instance to another cluster. Start at `TransferRequest`.
@NullMarked
package dev.pileus.model.transfer;

import org.jspecify.annotations.NullMarked;
