/// The `bridge` network driver: a Linux bridge with addresses, dnsmasq and nftables rules.
@NullMarked
package dev.pileus.runtime.network.bridge;

import org.jspecify.annotations.NullMarked;
