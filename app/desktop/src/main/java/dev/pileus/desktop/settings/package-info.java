/// The view of the cluster's settings and of the clients that have access to it.
@NullMarked
package dev.pileus.desktop.settings;

import org.jspecify.annotations.NullMarked;
