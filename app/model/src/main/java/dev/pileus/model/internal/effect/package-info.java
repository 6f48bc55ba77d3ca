/// What a change does to users, as values. Knows no feature.
@NullMarked
package dev.pileus.model.internal.effect;

import org.jspecify.annotations.NullMarked;
