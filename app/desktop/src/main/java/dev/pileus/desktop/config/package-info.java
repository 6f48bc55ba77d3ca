/// Edits the configuration of server objects as YAML.
@NullMarked
package dev.pileus.desktop.config;

import org.jspecify.annotations.NullMarked;
