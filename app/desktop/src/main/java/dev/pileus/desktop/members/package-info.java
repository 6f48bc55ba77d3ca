/// Actions on cluster members: evacuate, restore, add, edit and remove.
@NullMarked
package dev.pileus.desktop.members;

import org.jspecify.annotations.NullMarked;
