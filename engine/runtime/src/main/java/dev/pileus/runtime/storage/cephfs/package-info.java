/// The storage driver `cephfs`, whose custom volumes are directories of a Ceph file system that all
/// members have mounted at once.
@NullMarked
package dev.pileus.runtime.storage.cephfs;

import org.jspecify.annotations.NullMarked;
