/// Combines this computer's host, daemon and Ceph operations into one server of a cluster set-up.
@NullMarked
package dev.pileus.cloud.local;

import org.jspecify.annotations.NullMarked;
