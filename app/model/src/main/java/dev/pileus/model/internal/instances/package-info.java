/// Transfers of files to and from instances.
@NullMarked
package dev.pileus.model.internal.instances;

import org.jspecify.annotations.NullMarked;
