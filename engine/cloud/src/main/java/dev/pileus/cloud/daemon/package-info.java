/// Sets up Incus, LXD or our engine through the REST API.
@NullMarked
package dev.pileus.cloud.daemon;

import org.jspecify.annotations.NullMarked;
