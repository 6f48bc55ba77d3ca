/// Access to container files from the host, with every path confined to the container's root.
@NullMarked
package dev.pileus.runtime.files;

import org.jspecify.annotations.NullMarked;
