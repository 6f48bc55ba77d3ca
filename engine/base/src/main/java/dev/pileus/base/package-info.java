/// One mechanism for each job that all modules have.
@NullMarked
package dev.pileus.base;

import org.jspecify.annotations.NullMarked;
