/// Compares a server with the cluster before it joins: its identity, address, interfaces, pools and
/// data. Each result is a [JoinCheck]. Start with that record and with [IdentityChecks].
@NullMarked
package dev.pileus.model.join.check;

import org.jspecify.annotations.NullMarked;
