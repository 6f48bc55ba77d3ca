/// `cluster`: shows the members' database roles, and repairs them where the cluster itself cannot.
@NullMarked
package dev.pileus.cli.cluster;

import org.jspecify.annotations.NullMarked;
