/// Tests.
@NullMarked
package dev.pileus.domain.transfer;

import org.jspecify.annotations.NullMarked;
