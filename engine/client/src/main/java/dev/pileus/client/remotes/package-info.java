/// Reads the remotes of the stock clients `incus` and `lxc`: server addresses, client identities,
/// pinned certificates and image servers. Start with [RemoteFinder]. The package writes only in
/// [Remote#repin].
@NullMarked
package dev.pileus.client.remotes;

import org.jspecify.annotations.NullMarked;
