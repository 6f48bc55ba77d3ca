/// Describes the clients that a cluster trusts, and plans the changes that grant, restrict and
/// revoke their access. Start with [TrustedClient] and [AccessRequest].
@NullMarked
package dev.pileus.model.settings.access;

import org.jspecify.annotations.NullMarked;
