/// Writes the console's log file, and builds the report for a forum post. Start with [ConsoleLog]
/// for the log, and with [SupportReport] for the report.
@NullMarked
package dev.pileus.model.repair.report;

import org.jspecify.annotations.NullMarked;
