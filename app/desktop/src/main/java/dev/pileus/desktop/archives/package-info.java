/// The forms and actions that export and import instances and custom volumes.
@NullMarked
package dev.pileus.desktop.archives;

import org.jspecify.annotations.NullMarked;
