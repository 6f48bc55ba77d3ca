/// The texts and tones of states and verdicts, the same in every view.
@NullMarked
package dev.pileus.model.forecast.status;

import org.jspecify.annotations.NullMarked;
