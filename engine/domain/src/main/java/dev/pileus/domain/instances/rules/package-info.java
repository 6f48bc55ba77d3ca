/// Checks of an instance's configuration and devices against its project, pools and networks.
@NullMarked
package dev.pileus.domain.instances.rules;

import org.jspecify.annotations.NullMarked;
