/// A client for the part of SPICE that QEMU uses with a virtio or standard VGA display.
@NullMarked
package dev.pileus.model.instances.spice;

import org.jspecify.annotations.NullMarked;
