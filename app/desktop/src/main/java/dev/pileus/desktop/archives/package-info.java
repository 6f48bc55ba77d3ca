/// Offers the actions and forms that export instances and custom volumes to files, and import such
/// files. Start with [ExportActions].
@NullMarked
package dev.pileus.desktop.archives;

import org.jspecify.annotations.NullMarked;
