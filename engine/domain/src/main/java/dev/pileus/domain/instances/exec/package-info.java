/// Command execution in instances, and its WebSocket protocol (contract 16.1).
@NullMarked
package dev.pileus.domain.instances.exec;

import org.jspecify.annotations.NullMarked;
