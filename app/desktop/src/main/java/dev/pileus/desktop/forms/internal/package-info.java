/// The form that instances, profiles, projects, networks and pools share.
@NullMarked
package dev.pileus.desktop.forms.internal;

import org.jspecify.annotations.NullMarked;
