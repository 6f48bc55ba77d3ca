/// Creates, edits and deletes cluster groups. [GroupActions] offers the actions, and
/// [GroupWorkflow] is their form.
@NullMarked
package dev.pileus.desktop.members.groups;

import org.jspecify.annotations.NullMarked;
