/// Plans the changes that copy or replace an instance's root disk: publishing it as an image,
/// rebuilding it, copying a snapshot, and moving it to another pool or project. Start with
/// [CopyRequest] and [CopyPlan].
@NullMarked
package dev.pileus.model.instances.copies;

import org.jspecify.annotations.NullMarked;
