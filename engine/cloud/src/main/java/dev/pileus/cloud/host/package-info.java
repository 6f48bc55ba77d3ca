/// Inspects this computer, erases its chosen disks and records its set-up.
@NullMarked
package dev.pileus.cloud.host;

import org.jspecify.annotations.NullMarked;
