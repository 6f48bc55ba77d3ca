/// The vocabulary of building a cluster from bare servers: what a server reports, what the
/// administrator chooses, and the operations that a server offers. The interfaces are called in
/// process or across the network alike, so their arguments and results are JSON records.
@NullMarked
package dev.pileus.cloud;

import org.jspecify.annotations.NullMarked;
