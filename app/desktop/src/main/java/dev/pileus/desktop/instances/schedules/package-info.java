/// The form, actions and summary of snapshot schedules.
@NullMarked
package dev.pileus.desktop.instances.schedules;

import org.jspecify.annotations.NullMarked;
