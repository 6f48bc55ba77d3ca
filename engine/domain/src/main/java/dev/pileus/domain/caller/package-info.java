/// Describes the sender of a request, and limits what a restricted one may make the host do.
/// [Caller] holds the identity and access level, and [CompressionLimits] bounds the compressors
/// that a restricted client starts.
@NullMarked
package dev.pileus.domain.caller;

import org.jspecify.annotations.NullMarked;
