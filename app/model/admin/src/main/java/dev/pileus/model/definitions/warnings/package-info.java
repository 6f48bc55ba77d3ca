/// Groups the warnings that servers have recorded, and acknowledges or deletes them. Start with
/// [WarningRequest], whose plan is [WarningChange].
@NullMarked
package dev.pileus.model.definitions.warnings;

import org.jspecify.annotations.NullMarked;
