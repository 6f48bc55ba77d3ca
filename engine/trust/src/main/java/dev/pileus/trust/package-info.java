/// TLS identities and trust: key pairs, certificates, fingerprints and pinning. No network I/O.
@NullMarked
package dev.pileus.trust;

import org.jspecify.annotations.NullMarked;
