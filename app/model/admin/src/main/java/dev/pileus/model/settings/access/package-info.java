/// The clients that a cluster trusts, and the plans that grant, restrict and revoke their access.
@NullMarked
package dev.pileus.model.settings.access;

import org.jspecify.annotations.NullMarked;
