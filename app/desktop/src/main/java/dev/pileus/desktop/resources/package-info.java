/// How the window shows each kind of resource, and the registry of those views.
@NullMarked
package dev.pileus.desktop.resources;

import org.jspecify.annotations.NullMarked;
