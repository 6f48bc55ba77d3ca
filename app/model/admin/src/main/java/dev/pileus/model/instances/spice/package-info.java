/// Implements a client for the part of SPICE that QEMU uses with a virtio or standard VGA display.
/// Start with [SpiceSession], which draws into a [Framebuffer] and sends keys and mouse through
/// [GuestInput].
@NullMarked
package dev.pileus.model.instances.spice;

import org.jspecify.annotations.NullMarked;
