@NullMarked
package dev.pileus.base;

import org.jspecify.annotations.NullMarked;
