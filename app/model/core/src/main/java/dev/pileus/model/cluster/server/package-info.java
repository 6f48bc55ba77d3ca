/// Tells what the connected server can do, from its API extensions, its storage drivers and its
/// product. Start with [Capabilities], which has a part for each subject. The differences in
/// evacuation and restore are in `ServerRules`.
@NullMarked
package dev.pileus.model.cluster.server;

import org.jspecify.annotations.NullMarked;
