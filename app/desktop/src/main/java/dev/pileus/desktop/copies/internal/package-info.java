/// The actions and forms that publish, copy, rebuild and relocate an instance.
@NullMarked
package dev.pileus.desktop.copies.internal;

import org.jspecify.annotations.NullMarked;
