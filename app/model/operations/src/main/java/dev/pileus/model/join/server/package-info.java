/// Reaches and reads a server that is about to join, and sends it the request to do so. Start with
/// [JoiningServer], [ServerSurvey] and [JoinSender].
@NullMarked
package dev.pileus.model.join.server;

import org.jspecify.annotations.NullMarked;
