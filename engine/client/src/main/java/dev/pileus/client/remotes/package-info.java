/// Reads the remotes of the stock clients `incus` and `lxc`: server addresses, client identities
/// and pinned certificates. Writes only in `Remote.repin`.
@NullMarked
package dev.pileus.client.remotes;

import org.jspecify.annotations.NullMarked;
