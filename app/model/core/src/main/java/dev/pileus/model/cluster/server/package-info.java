/// Tells what the connected server can do, from its API extensions and its product. The differences
/// in evacuation and restore are in `ServerRules` of the package `plan`, and further questions in
/// `InternalCapabilities`.
@NullMarked
package dev.pileus.model.cluster.server;

import org.jspecify.annotations.NullMarked;
