/// Console settings that persist across restarts. They contain no secrets.
@NullMarked
package dev.pileus.desktop.preferences;

import org.jspecify.annotations.NullMarked;
