/// Writes the window's log, and shows it and the report.
@NullMarked
package dev.pileus.desktop.repair.report;

import org.jspecify.annotations.NullMarked;
