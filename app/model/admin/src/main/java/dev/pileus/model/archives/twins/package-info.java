@NullMarked
package dev.pileus.model.archives.twins;

import org.jspecify.annotations.NullMarked;
