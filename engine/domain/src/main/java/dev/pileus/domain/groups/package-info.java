/// Cluster groups, which instance placement takes into account. Every member is in at least one.
@NullMarked
package dev.pileus.domain.groups;

import org.jspecify.annotations.NullMarked;
