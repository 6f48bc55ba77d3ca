/// The allowed configuration keys of each entity, and the validation and parsing of their values.
@NullMarked
package dev.pileus.domain.options;

import org.jspecify.annotations.NullMarked;
