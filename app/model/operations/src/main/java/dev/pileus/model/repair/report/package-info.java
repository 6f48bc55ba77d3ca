/// The console's log file, and the report for a forum post.
@NullMarked
package dev.pileus.model.repair.report;

import org.jspecify.annotations.NullMarked;
