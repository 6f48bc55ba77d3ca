/// ISO files as installation media of virtual machines.
@NullMarked
package dev.pileus.model.iso.internal;

import org.jspecify.annotations.NullMarked;
