/// Tests.
@NullMarked
package dev.pileus.runtime.transfer;

import org.jspecify.annotations.NullMarked;
