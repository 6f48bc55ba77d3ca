/// Keeps the results of backup tests, and tells retention, lists and restores what each archive is
/// known to be good for.
@NullMarked
package dev.pileus.model.backup.worth;

import org.jspecify.annotations.NullMarked;
