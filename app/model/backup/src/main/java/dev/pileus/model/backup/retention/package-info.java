/// Decides which backups to keep, and deletes or thins the others. Start with [RetentionPolicy],
/// which [Retention] applies to a store, and then read [PrunePlan].
@NullMarked
package dev.pileus.model.backup.retention;

import org.jspecify.annotations.NullMarked;
