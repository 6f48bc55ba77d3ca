/// The expected results that several features share: of instances, members and votes.
@NullMarked
package dev.pileus.model.change.expected;

import org.jspecify.annotations.NullMarked;
