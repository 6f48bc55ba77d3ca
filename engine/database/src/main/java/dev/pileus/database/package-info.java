/// The API for a cluster's persistent state: read, write, watch. All access goes through it.
@NullMarked
package dev.pileus.database;

import org.jspecify.annotations.NullMarked;
