/// Plans the repairs that bring members back through their hosts, while the API may be down. Start
/// with [WayOut], a repair that a diagnosis allows, and its [WayOutPlan].
@NullMarked
package dev.pileus.model.repair.wayout;

import org.jspecify.annotations.NullMarked;
