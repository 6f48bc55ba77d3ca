/// The replacement of the cluster certificate, as the window and plan files request it.
@NullMarked
package dev.pileus.model.repair.certificates;

import org.jspecify.annotations.NullMarked;
