/// Stops instances for all features, and runs commands inside them, such as the check that their
/// service is ready. Start with [InstanceStop], which sends every stop request, and [MarkedStop],
/// which stops an instance for work on it and starts it again.
@NullMarked
package dev.pileus.model.change.power;

import org.jspecify.annotations.NullMarked;
