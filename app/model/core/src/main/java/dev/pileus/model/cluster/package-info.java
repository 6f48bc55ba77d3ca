/// Maintains the live image of one cluster: immutable snapshots, the deltas between them, and their
/// subscribers.
@NullMarked
package dev.pileus.model.cluster;

import org.jspecify.annotations.NullMarked;
