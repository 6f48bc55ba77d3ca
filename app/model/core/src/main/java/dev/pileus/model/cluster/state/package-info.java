/// Holds what the console observes or derives beyond the server's lists, such as the memory of
/// members, the state of OVN and the rules that keep replicas apart. Start with [Availability] and
/// its [AvailabilityObserver] for an observation, and with [ApartRules] for a fact that is derived
/// from the image.
@NullMarked
package dev.pileus.model.cluster.state;

import org.jspecify.annotations.NullMarked;
