package dev.pileus.model.repair.database;

import dev.pileus.api.MemberUpdate;
import dev.pileus.api.Product;
import dev.pileus.client.ClientException;
import dev.pileus.client.InternalCalls;
import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.state.OwnWork;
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
    static Optional<Phrase> write(ServerApi server, List<String> lost, Inspection survivor) {
        var unmarked = new ArrayList<String>();
        for (var member : lost) {
            try {
                if (!isMarkedBySql(member, survivor)) {
                    server.members().change(member, old -> marked(old, survivor.member()));
                }
            } catch (ClientException failed) {
                LOG.warn("{} was not marked as left out: {}", member, failed.getMessage());
                unmarked.add(member);
            }
        }
        return unmarked.isEmpty()
                ? Optional.empty()
                : Optional.of(Phrase.of("ownwork.leftOut.unmarked", String.join(", ", unmarked)));
    }

    /// Writes the mark into LXD's database, since LXD 5.21 and 6 forward the change of a member to
    /// that member.
    private static boolean isMarkedBySql(String member, Inspection survivor) {
        var statement =
                ("INSERT OR REPLACE INTO nodes_config (node_id, key, value)"
                                + " SELECT id, '%s', %s FROM nodes WHERE name = %s")
                        .formatted(
                                OwnWork.LEFT_OUT,
                                InternalCalls.literal(survivor.member()),
                                InternalCalls.literal(member));
        return survivor.commands().product() == Product.LXD
                && RepairSteps.succeeds(survivor, survivor.commands().sql(statement));
    }

    private static MemberUpdate marked(MemberUpdate old, String survivor) {
        var config = new HashMap<>(old.config());
        config.put(OwnWork.LEFT_OUT, survivor);
        return new MemberUpdate(
                old.roles(), old.failureDomain(), old.description(), config, old.groups());
    }
}
