/// The wizard that replaces the certificate of a cluster.
@NullMarked
package dev.pileus.desktop.settings.certificates;

import org.jspecify.annotations.NullMarked;
