/// Puts the parts of this computer together as one server of a set-up.
@NullMarked
package dev.pileus.cloud.local;

import org.jspecify.annotations.NullMarked;
