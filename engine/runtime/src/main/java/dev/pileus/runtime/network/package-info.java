/// Host networking: interfaces, NIC hotplug, and the network drivers, each in a package below.
@NullMarked
package dev.pileus.runtime.network;

import org.jspecify.annotations.NullMarked;
