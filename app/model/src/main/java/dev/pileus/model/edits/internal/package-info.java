/// Plans, writes and undoes edits of the profiles, networks and pools that instances use.
@NullMarked
package dev.pileus.model.edits.internal;

import org.jspecify.annotations.NullMarked;
