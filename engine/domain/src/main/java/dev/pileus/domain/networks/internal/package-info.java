/// Warnings about networks that are down, or that ignore some of their keys.
@NullMarked
package dev.pileus.domain.networks.internal;

import org.jspecify.annotations.NullMarked;
