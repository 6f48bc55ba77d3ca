/// Instance log files, the console log and recorded exec output.
@NullMarked
package dev.pileus.domain.instances.logs;

import org.jspecify.annotations.NullMarked;
