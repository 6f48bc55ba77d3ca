/// Rolling maintenance: updates, reboots and commands on one member after the other.
///
/// A `RollingRequest` is previewed as a `RollingPlan`. `RollingRunner` starts it and publishes each
/// `RunState`, which `RunStore` has saved before. `RunMachine` decides the next step from that
/// state and from fresh data alone, so a run resumes wherever the console was ended.
@NullMarked
package dev.pileus.model.rolling;

import org.jspecify.annotations.NullMarked;
