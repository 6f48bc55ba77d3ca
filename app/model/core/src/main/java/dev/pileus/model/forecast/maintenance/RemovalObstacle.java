package dev.pileus.model.forecast.maintenance;

import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;

/// A dependency on a member that blocks its removal.
///
/// @param subject what depends on the member
/// @param remedy the name of what has to be changed
public record RemovalObstacle(Cause cause, String member, String subject, String remedy) {

    public enum Cause {
        DAEMON_VOLUME,
        POOL,
        RESTRICTED,
        DISK_LIMIT,
        IMAGES,
        UNLOCATED_IMAGES,
        GROUP
    }

    public Remark remark() {
        var key = "members.remove.needs." + cause;
        return new Remark(
                Tone.DANGER,
                Phrase.of(key, member, subject),
                Phrase.of(key + ".detail", member, subject, remedy));
    }
}
