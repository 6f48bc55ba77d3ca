/// Plans the creation, start, stop, renaming, snapshots and deletion of instances; start with
/// [InstanceRequest], and then read a plan such as [InstanceDeletion]. The subpackages `move`,
/// `copies` and `apart` move, copy and separate instances, and `forms`, `schedules` and `iso`
/// change their settings and media. The subpackages `console`, `spice` and `files` reach their
/// consoles, screens and files.
@NullMarked
package dev.pileus.model.instances;

import org.jspecify.annotations.NullMarked;
