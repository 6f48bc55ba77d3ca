/// The actions and forms that publish, copy, rebuild and relocate an instance.
@NullMarked
package dev.pileus.desktop.instances.copies;

import org.jspecify.annotations.NullMarked;
