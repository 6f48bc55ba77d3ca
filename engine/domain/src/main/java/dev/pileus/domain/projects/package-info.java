/// Projects: ownership of objects, limits and restrictions (contract 18).
@NullMarked
package dev.pileus.domain.projects;

import org.jspecify.annotations.NullMarked;
