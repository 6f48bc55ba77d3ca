/// Gives states, forecasts and verdicts their texts and tones, so that they are the same in every
/// view. Start with [States] for the states, and with [CautionTexts] for the warnings of a plan.
@NullMarked
package dev.pileus.model.forecast.status;

import org.jspecify.annotations.NullMarked;
