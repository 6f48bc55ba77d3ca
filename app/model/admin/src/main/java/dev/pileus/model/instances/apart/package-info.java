/// Changes the rules that keep replicas apart, and tells what those rules mean for launches, moves
/// and failures. Start with [ApartRequest], which changes a rule, and [ApartBreaks], which finds
/// the rules that a change would break.
@NullMarked
package dev.pileus.model.instances.apart;

import org.jspecify.annotations.NullMarked;
