/// Transfers of large files to and from a server.
@NullMarked
package dev.pileus.model.internal.exports;

import org.jspecify.annotations.NullMarked;
