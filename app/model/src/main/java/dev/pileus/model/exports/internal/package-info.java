/// Transfers of large files to and from a server.
@NullMarked
package dev.pileus.model.exports.internal;

import org.jspecify.annotations.NullMarked;
