/// Shows the configuration form that instances, profiles, projects, networks and pools share. Start
/// with [FormEditor], which holds the draft, and [FormPane], which lays it out. The subpackage
/// `devices` edits the devices in a form.
@NullMarked
package dev.pileus.desktop.instances.forms;

import org.jspecify.annotations.NullMarked;
