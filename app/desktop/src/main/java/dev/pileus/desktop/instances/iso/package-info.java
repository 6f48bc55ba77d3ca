/// Lets the user upload an ISO file, choose one for a new virtual machine, and eject it. Start with
/// [IsoActions].
@NullMarked
package dev.pileus.desktop.instances.iso;

import org.jspecify.annotations.NullMarked;
