/// File access for running and stopped instances (contract 16.2).
@NullMarked
package dev.pileus.domain.instances.files;

import org.jspecify.annotations.NullMarked;
