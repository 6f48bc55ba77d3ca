/// What this computer knows about the backups of a cluster: their set-up, schedule and outcomes.
@NullMarked
package dev.pileus.model.backup.job;

import org.jspecify.annotations.NullMarked;
