/// Measures the resource usage of instances, and describes the software and hardware of members.
/// Start with [UsageLog] for the usage, and with [MemberHosts] for the members.
@NullMarked
package dev.pileus.model.cluster.figures;

import org.jspecify.annotations.NullMarked;
