/// ISO files as installation media of virtual machines.
@NullMarked
package dev.pileus.model.instances.iso;

import org.jspecify.annotations.NullMarked;
