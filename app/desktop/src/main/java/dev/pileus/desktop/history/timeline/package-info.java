/// Provides the time slider below the map, which shows any recorded moment and compares it with the
/// present. Start with [TimeSlider] and [SliderState].
@NullMarked
package dev.pileus.desktop.history.timeline;

import org.jspecify.annotations.NullMarked;
