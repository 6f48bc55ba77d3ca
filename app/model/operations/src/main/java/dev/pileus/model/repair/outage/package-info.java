/// Describes a cluster that cannot be read, from its last recorded map and from what its members
/// say now. Start with [ClusterOutage], which decides when the console goes on without its cluster,
/// and [OutageMap].
@NullMarked
package dev.pileus.model.repair.outage;

import org.jspecify.annotations.NullMarked;
