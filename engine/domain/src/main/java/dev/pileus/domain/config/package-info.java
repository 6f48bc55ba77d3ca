/// The cluster-wide and member-specific server configuration (contract 12): validation, storage and
/// the effects of changes.
@NullMarked
package dev.pileus.domain.config;

import org.jspecify.annotations.NullMarked;
