/// Images, their aliases and their replication across the members (contract 17).
@NullMarked
package dev.pileus.domain.images;

import org.jspecify.annotations.NullMarked;
