/// Describes the servers that have a join token and how they join, and revokes such a token. Start
/// with [ExpectedMember] and [RevokeTokenRequest].
@NullMarked
package dev.pileus.model.members.tokens;

import org.jspecify.annotations.NullMarked;
