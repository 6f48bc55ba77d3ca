/// The reasons why a member can be down, each with the evidence that it needs.
@NullMarked
package dev.pileus.model.repair.causes;

import org.jspecify.annotations.NullMarked;
