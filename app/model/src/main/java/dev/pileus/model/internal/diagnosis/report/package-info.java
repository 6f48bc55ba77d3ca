/// The console's log file, and the report for a forum post.
@NullMarked
package dev.pileus.model.internal.diagnosis.report;

import org.jspecify.annotations.NullMarked;
