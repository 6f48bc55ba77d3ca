/// Warnings about sizes of disks that their pool cannot enforce.
@NullMarked
package dev.pileus.domain.quotas;

import org.jspecify.annotations.NullMarked;
