/// Holds the keys, drafts and YAML of the forms of instances, profiles, projects, networks and
/// pools. Start with [ConfigForm], which is what a form shows, [FormDraft], which holds its unsaved
/// changes, and [FieldEdit], which saves them. The subpackage `devices` describes the devices in a
/// form.
@NullMarked
package dev.pileus.model.instances.forms;

import org.jspecify.annotations.NullMarked;
