/// What restored instances say about members and groups that may be gone.
@NullMarked
package dev.pileus.model.internal.references;

import org.jspecify.annotations.NullMarked;
