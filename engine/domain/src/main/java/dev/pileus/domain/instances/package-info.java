/// Instances as they are stored, their volumes, and the interface to containers (contract 15). The
/// packages below build on it, in this order: `rules`, `power`, `lifecycle` and `creation`.
@NullMarked
package dev.pileus.domain.instances;

import org.jspecify.annotations.NullMarked;
