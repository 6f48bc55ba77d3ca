/// The configuration of servers: which keys exist, what a change of them risks, and its plan.
@NullMarked
package dev.pileus.model.settings;

import org.jspecify.annotations.NullMarked;
