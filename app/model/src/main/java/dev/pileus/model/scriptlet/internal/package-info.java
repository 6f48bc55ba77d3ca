/// The threads on which scriptlets may run.
@NullMarked
package dev.pileus.model.scriptlet.internal;

import org.jspecify.annotations.NullMarked;
