/// The threads on which scriptlets may run.
@NullMarked
package dev.pileus.model.internal.scriptlet;

import org.jspecify.annotations.NullMarked;
