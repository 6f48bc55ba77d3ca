/// The clients that a cluster trusts, and the plans that grant, restrict and revoke their access.
@NullMarked
package dev.pileus.model.access;

import org.jspecify.annotations.NullMarked;
