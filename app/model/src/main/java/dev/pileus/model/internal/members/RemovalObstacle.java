package dev.pileus.model.internal.members;

import dev.pileus.model.plan.Destination.Obstacle;
import dev.pileus.model.plan.Doubt;
import dev.pileus.model.store.UnreadPart;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;

/// A dependency on a member that blocks its removal. The released [Obstacle] has no such case, so
/// it travels as the general one.
///
/// @param subject what depends on the member
/// @param remedy the name of what has to be changed
public record RemovalObstacle(Cause cause, String member, String subject, String remedy) {
    private static final String MARK = "Blocks the removal";

    public enum Cause {
        DAEMON_VOLUME,
        POOL,
        RESTRICTED,
        DISK_LIMIT,
        IMAGES,
        UNLOCATED_IMAGES,
        GROUP
    }

    Obstacle released() {
        var reason = String.join("\t", MARK, cause.name(), member, remedy, subject);
        return new Obstacle.Unknown(
                List.of(new Doubt.Unread(new UnreadPart(UnreadPart.Part.SERVER, reason))));
    }

    /// Returns the dependency for which an obstacle stands; empty for any other obstacle.
    public static Optional<RemovalObstacle> in(Obstacle obstacle) {
        if (obstacle instanceof Obstacle.Unknown(var doubts)
                && doubts.size() == 1
                && doubts.getFirst() instanceof Doubt.Unread(var part)
                && part.reason().startsWith(MARK + "\t")) {
            var words = part.reason().split("\t", 5);
            return Optional.of(
                    new RemovalObstacle(Cause.valueOf(words[1]), words[2], words[4], words[3]));
        }
        return Optional.empty();
    }

    public Remark remark() {
        var key = "members.remove.needs." + cause;
        return new Remark(
                Tone.DANGER,
                Phrase.of(key, member, subject),
                Phrase.of(key + ".detail", member, subject, remedy));
    }
}
