/// Programs for developers, which no package contains.
@NullMarked
package dev.pileus.tooling;

import org.jspecify.annotations.NullMarked;
