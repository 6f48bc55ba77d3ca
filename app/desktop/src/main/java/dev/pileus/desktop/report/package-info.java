/// Writes the window's log, and shows it and the report.
@NullMarked
package dev.pileus.desktop.report;

import org.jspecify.annotations.NullMarked;
