/// The daemon and its hand-written dependency wiring; the only package that sees every feature.
@NullMarked
package dev.pileus.server;

import org.jspecify.annotations.NullMarked;
