/// Storage drivers: manage the directories of pools and volumes on the host.
@NullMarked
package dev.pileus.runtime.storage;

import org.jspecify.annotations.NullMarked;
