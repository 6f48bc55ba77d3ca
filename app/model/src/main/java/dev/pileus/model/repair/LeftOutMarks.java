package dev.pileus.model.repair;

import dev.pileus.api.MemberUpdate;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.internal.state.OwnWork;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Marks the members that a recovery has left out, so that no console advises starting them.
final class LeftOutMarks {
    private static final Logger LOG = LoggerFactory.getLogger(LeftOutMarks.class);

    private LeftOutMarks() {}

    /// Sets [OwnWork#LEFT_OUT] on each member; blocks.
    ///
    /// @return a warning if some could not be marked
    static Optional<Phrase> write(ServerApi server, List<String> lost, String survivor) {
        var unmarked = new ArrayList<String>();
        for (var member : lost) {
            try {
                server.members().change(member, old -> marked(old, survivor));
            } catch (ClientException failed) {
                LOG.warn("{} was not marked as left out: {}", member, failed.getMessage());
                unmarked.add(member);
            }
        }
        return unmarked.isEmpty()
                ? Optional.empty()
                : Optional.of(Phrase.of("ownwork.leftOut.unmarked", String.join(", ", unmarked)));
    }

    private static MemberUpdate marked(MemberUpdate old, String survivor) {
        var config = new HashMap<>(old.config());
        config.put(OwnWork.LEFT_OUT, survivor);
        return new MemberUpdate(
                old.roles(), old.failureDomain(), old.description(), config, old.groups());
    }
}
