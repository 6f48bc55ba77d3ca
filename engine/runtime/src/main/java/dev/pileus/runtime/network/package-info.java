/// Host networking: interfaces, managed bridges with dnsmasq and nftables, and NIC hotplug.
@NullMarked
package dev.pileus.runtime.network;

import org.jspecify.annotations.NullMarked;
