/// Snapshot schedules of instances and custom volumes: their meaning in words, and changes of them.
@NullMarked
package dev.pileus.model.instances.schedules;

import org.jspecify.annotations.NullMarked;
