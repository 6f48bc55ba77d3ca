/// Rules of storage that several features share.
@NullMarked
package dev.pileus.domain.storage.internal;

import org.jspecify.annotations.NullMarked;
