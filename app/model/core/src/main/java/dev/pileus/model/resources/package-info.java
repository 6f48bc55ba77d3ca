/// The kinds of resources other than members and instances, and their registry.
@NullMarked
package dev.pileus.model.resources;

import org.jspecify.annotations.NullMarked;
