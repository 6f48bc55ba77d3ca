/// Describes the columns of tables and the pages of the inspector, without drawing them. Start with
/// [Column] and [PlainPage].
@NullMarked
package dev.pileus.desktop.content;

import org.jspecify.annotations.NullMarked;
