/// The form that instances, profiles, projects, networks and pools share.
@NullMarked
package dev.pileus.desktop.instances.forms;

import org.jspecify.annotations.NullMarked;
