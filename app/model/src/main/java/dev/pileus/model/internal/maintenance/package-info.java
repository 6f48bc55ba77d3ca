/// Safeguards around the restore of an evacuated member, alone or within a rolling maintenance.
@NullMarked
package dev.pileus.model.internal.maintenance;

import org.jspecify.annotations.NullMarked;
