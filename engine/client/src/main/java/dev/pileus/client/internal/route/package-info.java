/// Carries connections through the system's `ssh`.
@NullMarked
package dev.pileus.client.internal.route;

import org.jspecify.annotations.NullMarked;
