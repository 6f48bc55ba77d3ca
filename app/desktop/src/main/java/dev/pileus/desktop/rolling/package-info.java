/// Starts a rolling maintenance with a wizard, and shows and controls its run.
@NullMarked
package dev.pileus.desktop.rolling;

import org.jspecify.annotations.NullMarked;
