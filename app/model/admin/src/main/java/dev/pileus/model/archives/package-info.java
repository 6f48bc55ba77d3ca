/// Exports instances and custom volumes to files on this computer, and imports such files.
@NullMarked
package dev.pileus.model.archives;

import org.jspecify.annotations.NullMarked;
