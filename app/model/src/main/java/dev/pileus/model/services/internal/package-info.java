/// What runs on the members' hosts beside the daemon, and whether it can spare them.
@NullMarked
package dev.pileus.model.services.internal;

import org.jspecify.annotations.NullMarked;
