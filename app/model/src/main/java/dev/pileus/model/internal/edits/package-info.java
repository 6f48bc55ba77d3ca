/// Plans, writes and undoes edits of the profiles, networks and pools that instances use.
@NullMarked
package dev.pileus.model.internal.edits;

import org.jspecify.annotations.NullMarked;
