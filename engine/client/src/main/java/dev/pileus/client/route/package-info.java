/// Carries connections through the system's `ssh`.
@NullMarked
package dev.pileus.client.route;

import org.jspecify.annotations.NullMarked;
