/// The engine's domain logic: one package for each feature, and the schema that they share.
@NullMarked
package dev.pileus.domain;

import org.jspecify.annotations.NullMarked;
