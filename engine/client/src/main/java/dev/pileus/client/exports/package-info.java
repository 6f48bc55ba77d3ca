/// The parts of an export whose caller reads the archive itself.
@NullMarked
package dev.pileus.client.exports;

import org.jspecify.annotations.NullMarked;
