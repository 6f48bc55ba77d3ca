/// Copies, refreshes and moves an instance to another cluster, and copies a custom volume there.
/// Start with [TransferRequest], and then read [TransferChecks] for what prevents a transfer and
/// [TransferPlan] for its plan.
@NullMarked
package dev.pileus.model.transfer;

import org.jspecify.annotations.NullMarked;
