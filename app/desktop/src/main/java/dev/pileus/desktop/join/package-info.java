/// Adding members: the wizard that issues a join token, and the tracking of the join.
@NullMarked
package dev.pileus.desktop.join;

import org.jspecify.annotations.NullMarked;
