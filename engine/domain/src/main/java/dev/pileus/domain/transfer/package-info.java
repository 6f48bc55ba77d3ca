/// Differential transfer of the files of volumes, between any two storage drivers.
@NullMarked
package dev.pileus.domain.transfer;

import org.jspecify.annotations.NullMarked;
