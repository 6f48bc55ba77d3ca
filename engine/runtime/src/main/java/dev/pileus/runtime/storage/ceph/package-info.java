/// The storage driver `ceph`, whose volumes are RBD images that all members can mount, one at a
/// time. Also holds the access to a Ceph cluster that the driver `cephfs` shares.
@NullMarked
package dev.pileus.runtime.storage.ceph;

import org.jspecify.annotations.NullMarked;
