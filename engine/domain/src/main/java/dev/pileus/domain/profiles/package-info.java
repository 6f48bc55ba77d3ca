/// Profiles, and the validation of instance configuration keys and devices (contract 18).
@NullMarked
package dev.pileus.domain.profiles;

import org.jspecify.annotations.NullMarked;
