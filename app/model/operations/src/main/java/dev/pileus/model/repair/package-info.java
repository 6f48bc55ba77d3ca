/// Repairs the database of a cluster that has lost its majority, through the admin commands on its
/// members: the API does not answer then.
@NullMarked
package dev.pileus.model.repair;

import org.jspecify.annotations.NullMarked;
