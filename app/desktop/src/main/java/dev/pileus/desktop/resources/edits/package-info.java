/// The YAML editor for the configuration of members, instances, pools, networks, profiles, projects
/// and images.
@NullMarked
package dev.pileus.desktop.resources.edits;

import org.jspecify.annotations.NullMarked;
