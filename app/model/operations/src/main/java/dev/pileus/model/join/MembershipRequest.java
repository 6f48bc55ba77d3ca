package dev.pileus.model.join;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.MemberUpdate;
import dev.pileus.model.backup.restore.BackupLocation;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanReadingRequest;
import dev.pileus.model.change.Right;
import dev.pileus.model.change.Sources;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.join.run.JoinIntent;
import dev.pileus.model.join.run.JoinJournal;
import dev.pileus.model.join.server.JoinTarget;
import dev.pileus.model.join.server.JoiningServer;
import dev.pileus.model.members.tokens.ExpectedMember;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A request that makes a server a member. Its plan rests on what that server answers, so it is
/// computed while the server is read. After an interruption, the same request plans what is left.
public sealed interface MembershipRequest extends PlanReadingRequest<MembershipPlan> {
    JoinTarget target();

    /// Adds a member, with the instances and volumes that the server has.
    ///
    /// @param failureDomain empty for the default one
    /// @param groups empty for the default one
    @JsonTypeName("membership.join")
    record Join(JoinTarget target, String failureDomain, List<String> groups)
            implements MembershipRequest {
        public Join {
            groups = List.copyOf(groups);
        }

        MemberUpdate placement(ClusterImage cluster) {
            boolean usual =
                    groups.isEmpty() && cluster.capabilities().placement().hasClusterGroups();
            return new MemberUpdate(
                    List.of(),
                    failureDomain.isEmpty() ? ExpectedMember.DEFAULT : failureDomain,
                    "",
                    Map.of(),
                    usual ? List.of(ExpectedMember.DEFAULT) : groups);
        }
    }

    /// Removes a dead member by force, and gives the server its name, its place and its data.
    ///
    /// @param from the backups for what no disk holds
    @JsonTypeName("membership.replace")
    record Replace(JoinTarget target, Optional<BackupLocation> from) implements MembershipRequest {}

    /// Returns the request that continues an unfinished run.
    static MembershipRequest continuing(JoinIntent intent) {
        var placement = intent.records().placement();
        return intent.replaces()
                ? new Replace(intent.target(), Optional.ofNullable(intent.backups()))
                : new Join(intent.target(), placement.failureDomain(), placement.groups());
    }

    /// Works as [JoiningServer#identify], and also finds the server of an unfinished run, which
    /// presents the cluster's certificate once it has joined.
    static JoiningServer identify(
            String member, String connection, String token, Sources sources, ClusterImage cluster) {
        var earlier =
                JoinJournal.of(sources.book().directory(), cluster, member)
                        .read()
                        .map(entry -> entry.intent().target().server())
                        .filter(server ->
                                server.endpoint(sources)
                                        .equals(
                                                new JoiningServer(
                                                                connection.isBlank()
                                                                        ? server.connection()
                                                                        : connection,
                                                                "")
                                                        .endpoint(sources)));
        try {
            var found = JoiningServer.identify(connection, token, sources);
            return found.certificate()
                            .equals(cluster.server().environment().certificateFingerprint())
                    ? earlier.orElse(found)
                    : found;
        } catch (FailedException unopened) {
            return earlier.orElseThrow(() -> unopened);
        }
    }

    @Override
    default Subject subject() {
        return new Entity.ExpectedMember(target().name());
    }

    @Override
    default MembershipPlan read(Sources sources, ClusterImage image) {
        return MembershipPlanner.plan(this, sources, image);
    }

    @Override
    default Footprint touches(PlanFacts facts) {
        var footprint = Footprint.of(Right.ADMINISTER, new Entity.Console());
        return this instanceof Replace ? footprint.removing(target().name()) : footprint;
    }

    @Override
    default boolean plansRemainder() {
        return true;
    }
}
