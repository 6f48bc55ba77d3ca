/// How features treat the answers of a server.
@NullMarked
package dev.pileus.model.internal.calls;

import org.jspecify.annotations.NullMarked;
