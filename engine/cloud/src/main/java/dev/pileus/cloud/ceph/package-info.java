/// Sets up and administers Ceph from the distribution's packages.
@NullMarked
package dev.pileus.cloud.ceph;

import org.jspecify.annotations.NullMarked;
