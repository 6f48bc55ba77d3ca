/// Keeps the window's settings across restarts; they contain no secrets. [Settings] stores them in
/// one JSON file, with a section for each feature.
@NullMarked
package dev.pileus.desktop.preferences;

import org.jspecify.annotations.NullMarked;
