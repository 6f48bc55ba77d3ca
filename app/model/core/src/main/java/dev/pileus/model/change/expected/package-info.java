/// Holds the expected results that several features share: those of instances, members and votes.
/// Start with [ExpectedInstance], which checks an instance's member and power state.
@NullMarked
package dev.pileus.model.change.expected;

import org.jspecify.annotations.NullMarked;
