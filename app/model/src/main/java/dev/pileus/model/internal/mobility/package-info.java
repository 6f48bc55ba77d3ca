/// Tells whether an instance could leave its member now.
@NullMarked
package dev.pileus.model.internal.mobility;

import org.jspecify.annotations.NullMarked;
