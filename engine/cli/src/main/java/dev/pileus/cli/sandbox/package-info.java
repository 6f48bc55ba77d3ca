/// `sandbox`: starts a Pileus cluster on the local host, forms it with real join tokens, reports
/// its status, and stops it.
@NullMarked
package dev.pileus.cli.sandbox;

import org.jspecify.annotations.NullMarked;
