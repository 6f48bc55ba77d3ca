/// The `cluster` commands of the admin tool, which show the members' database roles and repair them
/// where the cluster itself cannot, as after quorum loss.
@NullMarked
package dev.pileus.cli.cluster;

import org.jspecify.annotations.NullMarked;
