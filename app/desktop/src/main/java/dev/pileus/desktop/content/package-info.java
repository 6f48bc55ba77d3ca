/// Describes the columns of tables and the pages of the inspector, without drawing them.
@NullMarked
package dev.pileus.desktop.content;

import org.jspecify.annotations.NullMarked;
