/// The expected results that several features share: of instances, members and votes. Not API.
@NullMarked
package dev.pileus.model.internal.expected;

import org.jspecify.annotations.NullMarked;
