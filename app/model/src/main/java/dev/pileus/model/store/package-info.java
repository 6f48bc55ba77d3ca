/// Maintains the live image of one cluster: immutable snapshots, the deltas between them, and their
/// subscribers.
@NullMarked
package dev.pileus.model.store;

import org.jspecify.annotations.NullMarked;
