/// The plans that bring members back through their hosts, while the API may be down.
@NullMarked
package dev.pileus.model.internal.diagnosis.repair;

import org.jspecify.annotations.NullMarked;
