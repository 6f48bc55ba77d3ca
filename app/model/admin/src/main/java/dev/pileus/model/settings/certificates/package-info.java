/// Validates and replaces the cluster certificate, which all members present.
@NullMarked
package dev.pileus.model.settings.certificates;

import org.jspecify.annotations.NullMarked;
