/// Writes the window's log, and shows that log and the report for a forum post. Start with
/// [LogFileAppender] and [ReportDialog].
@NullMarked
package dev.pileus.desktop.repair.report;

import org.jspecify.annotations.NullMarked;
