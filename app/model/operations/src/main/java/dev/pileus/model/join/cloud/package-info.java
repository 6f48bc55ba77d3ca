/// Holds the model of the wizard that builds a cluster from nearby servers. Start with
/// [NearbyServers] for the servers that were found, [CloudChoices] for the user's settings, and
/// [BuildProgress] for the build.
@NullMarked
package dev.pileus.model.join.cloud;

import org.jspecify.annotations.NullMarked;
