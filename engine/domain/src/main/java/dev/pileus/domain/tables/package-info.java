/// SQL for the table layouts that several features share: configuration keys and devices.
@NullMarked
package dev.pileus.domain.tables;

import org.jspecify.annotations.NullMarked;
