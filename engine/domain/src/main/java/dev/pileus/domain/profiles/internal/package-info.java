/// The parsed forms of device nodes and ID mappings.
@NullMarked
package dev.pileus.domain.profiles.internal;

import org.jspecify.annotations.NullMarked;
