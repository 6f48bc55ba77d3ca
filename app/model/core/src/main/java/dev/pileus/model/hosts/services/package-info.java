/// What runs on the members' hosts beside the daemon, and whether it can spare them.
@NullMarked
package dev.pileus.model.hosts.services;

import org.jspecify.annotations.NullMarked;
