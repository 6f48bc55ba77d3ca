/// What the console and the engine both know about backup archives. Not offered to other programs.
@NullMarked
package dev.pileus.api.backups;

import org.jspecify.annotations.NullMarked;
