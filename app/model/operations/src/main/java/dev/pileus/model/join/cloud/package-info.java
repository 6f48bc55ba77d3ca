/// The model of the wizard that builds a cluster from nearby servers: the search for servers, the
/// user's settings for the new cluster, their review and the progress of the build.
@NullMarked
package dev.pileus.model.join.cloud;

import org.jspecify.annotations.NullMarked;
