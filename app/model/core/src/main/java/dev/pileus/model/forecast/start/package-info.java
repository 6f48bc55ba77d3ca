/// Tells whether an instance could leave its member now.
@NullMarked
package dev.pileus.model.forecast.start;

import org.jspecify.annotations.NullMarked;
