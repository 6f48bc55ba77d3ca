/// Compares the members of a cluster, and changes nothing. [DaemonTraits], [NetworkTraits],
/// [HardwareTraits] and [HostTraits] read the value of each [Trait]; [MemberAnswers] asks them all.
/// Begin with [Comparison], and see [DifferenceRules] for which differences matter.
@NullMarked
package dev.pileus.model.compare;

import org.jspecify.annotations.NullMarked;
