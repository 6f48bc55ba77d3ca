/// Takes a member out of the Ceph that Pileus has set up, before it leaves the cluster.
@NullMarked
package dev.pileus.cloud.removal;

import org.jspecify.annotations.NullMarked;
