package dev.pileus.model.cluster.state;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.Phrase;
import java.util.Set;

/// The members whose restore this console has begun, but has had to hold back. The server shows no
/// operation meanwhile, although instances may arrive at any moment.
public record WaitingRestores(Set<String> members) {
    /// The progress that a restore reports while it is held back.
    public static final Phrase PROGRESS = Phrase.of("plan.running.heartbeat");

    public WaitingRestores {
        members = Set.copyOf(members);
    }

    public static boolean includes(ClusterImage image, String member) {
        return image.observations()
                .get(WaitingRestores.class)
                .filter(one -> one.members.contains(member))
                .isPresent();
    }
}
