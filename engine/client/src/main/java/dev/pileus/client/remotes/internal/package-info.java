/// The image remotes of the stock clients.
@NullMarked
package dev.pileus.client.remotes.internal;

import org.jspecify.annotations.NullMarked;
