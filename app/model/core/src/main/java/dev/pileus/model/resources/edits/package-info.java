/// The configuration of server objects as editable YAML.
@NullMarked
package dev.pileus.model.resources.edits;

import org.jspecify.annotations.NullMarked;
