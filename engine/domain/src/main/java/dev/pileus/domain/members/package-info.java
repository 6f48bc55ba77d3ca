/// Cluster members: their records and liveness, updates by administrators, joining and removal, and
/// join tokens.
@NullMarked
package dev.pileus.domain.members;

import org.jspecify.annotations.NullMarked;
