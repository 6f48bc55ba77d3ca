/// The forms of instances, profiles, projects, networks and pools: keys, drafts and YAML.
@NullMarked
package dev.pileus.model.instances.forms;

import org.jspecify.annotations.NullMarked;
