/// Creates and deletes storage pools, volumes, networks, images, profiles and projects, and
/// completes pending pools and networks.
@NullMarked
package dev.pileus.desktop.definitions;

import org.jspecify.annotations.NullMarked;
