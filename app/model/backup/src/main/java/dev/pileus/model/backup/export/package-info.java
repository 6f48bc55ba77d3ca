@NullMarked
package dev.pileus.model.backup.export;

import org.jspecify.annotations.NullMarked;
