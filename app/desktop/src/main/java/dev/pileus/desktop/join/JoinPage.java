package dev.pileus.desktop.join;

import dev.pileus.model.join.token.JoinInvitation;

/// A page of the join wizard with the data that it shows, excluding the user's input.
sealed interface JoinPage {
    record Member() implements JoinPage {}

    /// The wizard page that asks for the new member's values of the member-specific configuration
    /// keys.
    record Settings() implements JoinPage {}

    record Join(InvitationProgress progress) implements JoinPage {
        Join(JoinInvitation invitation) {
            this(new InvitationProgress(invitation));
        }

        JoinInvitation invitation() {
            return progress.invitation();
        }
    }
}
