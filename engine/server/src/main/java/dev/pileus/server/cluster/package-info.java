/// The `/1.0/cluster` API and its procedures: joining and leaving, database roles, the cluster
/// certificate, groups, member roles and maintenance.
@NullMarked
package dev.pileus.server.cluster;

import org.jspecify.annotations.NullMarked;
