/// Benchmarks the Pileus engine against real Incus and LXD, on this computer and in one run.
@NullMarked
package dev.pileus.bench;

import org.jspecify.annotations.NullMarked;
