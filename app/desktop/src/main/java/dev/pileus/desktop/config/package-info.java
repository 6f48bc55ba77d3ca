/// The YAML editor for the configuration of members, instances, pools, networks, profiles, projects
/// and images.
@NullMarked
package dev.pileus.desktop.config;

import org.jspecify.annotations.NullMarked;
