/// Custom storage volumes, which hold data independently of instances (contract 13.4).
@NullMarked
package dev.pileus.domain.volumes;

import org.jspecify.annotations.NullMarked;
