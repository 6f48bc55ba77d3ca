package dev.pileus.model.join.run;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberStatus;
import dev.pileus.api.MemberUpdate;
import dev.pileus.api.Profile;
import dev.pileus.api.Profile.NewProfile;
import dev.pileus.api.Project;
import dev.pileus.base.Retry;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.join.data.DataItem;
import dev.pileus.model.join.data.DataReturn.Origin;
import dev.pileus.model.join.data.MemberRecords;
import dev.pileus.model.join.data.RecordReader;
import dev.pileus.model.join.run.JoinJournal.Stage;
import dev.pileus.model.join.server.WorkingMember;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.resources.stored.StoredObjects;
import dev.pileus.model.resources.stored.StoredValues;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// The steps that take the old member out of the cluster, and give its place to the new one.
public final class MembershipTasks {
    private MembershipTasks() {}

    /// Removes the dead member by force. The removal itself is read back here, since the name
    /// returns.
    public record Remove(JoinRun run) implements Task {
        @Override
        public void run(StepContext context) {
            // The database refuses a removal while it is changing a member's role.
            Retry.every(Duration.ofSeconds(3))
                    .times(5)
                    .run(
                            () -> removeIfListed(context.server()),
                            ClientException.class,
                            _ -> !context.isStopped());
            if (!JoinRun.SETTLING.until(
                    () -> Reads.attempt(run::listed).filter(Optional::isEmpty).isPresent())) {
                throw new FailedException(Phrase.of("members.forget.failed", run.name()));
            }
            run.reach(Stage.REMOVED);
            context.readBack()
                    .found(ResultFinding.holds(Phrase.of("joining.result.removed", run.name())));
        }

        private void removeIfListed(ServerApi cluster) {
            var member = run.listed();
            if (member.isEmpty()) {
                return;
            }
            var local =
                    run.intent().data().stream()
                            .filter(data ->
                                    data.origin() != Origin.SHARED
                                            && data.item().type() == DataItem.Type.INSTANCE)
                            .map(data -> data.item().key())
                            .collect(Collectors.toSet());
            boolean holdsOthers =
                    cluster.instances().list().stream()
                            .anyMatch(instance ->
                                    instance.location().equals(run.name())
                                            && !local.contains(InstanceKey.of(instance)));
            if (holdsOthers || hasReturned(cluster, member.get())) {
                throw new FailedException(Phrase.of("joining.run.changed"));
            }
            cluster.members().remove(run.name(), true);
        }
    }

    /// An evacuated member keeps its status whether it runs or not, so it is asked.
    static boolean hasReturned(ServerApi cluster, ClusterMember member) {
        return member.condition() == MemberStatus.ONLINE
                || (member.condition() != MemberStatus.OFFLINE
                        && Reads.attempt(() -> cluster.server().get(member.serverName()))
                                .isPresent());
    }

    /// Gives the new member its failure domain, groups, roles and settings.
    public record Place(JoinRun run) implements Task, Expecting {
        @Override
        public void run(StepContext context) {
            // Fails while the cluster is still assigning database roles, which the update repeats.
            Retry.every(Duration.ofSeconds(2))
                    .times(5)
                    .run(
                            () -> context.server().members().change(run.name(), this::placed),
                            ClientException.class,
                            _ -> true);
            if (run.intent().from(Origin.DISK).isEmpty()) {
                run.reach(Stage.RECOVERED);
            }
        }

        private MemberUpdate placed(MemberUpdate present) {
            var wanted = run.intent().records().placement();
            var roles =
                    Stream.concat(
                                    present.roles().stream().filter(RecordReader::isDatabaseRole),
                                    wanted.roles().stream())
                            .toList();
            return new MemberUpdate(
                    roles,
                    wanted.failureDomain(),
                    wanted.description(),
                    wanted.config(),
                    wanted.groups());
        }

        @Override
        public List<Postcondition> postconditions() {
            return List.of(
                    StoredObjects.member(run.name())
                            .has(StoredValues.of(run.intent().records().placement())),
                    new WorkingMember(run.name()));
        }
    }

    /// Creates a forward of a bridge on the new member, unless it exists.
    public record AddForward(String member, MemberRecords.Forward forward)
            implements Task, Expecting {
        @Override
        public void run(StepContext context) {
            var cluster = context.server();
            if (!exists(cluster)) {
                cluster.collections().at(member).create(path(), Project.DEFAULT, forward.entry());
            }
        }

        @Override
        public List<Postcondition> postconditions() {
            return List.of(
                    StoredObjects.ifPresent(
                                    Phrase.verbatim(forward.listenAddress()),
                                    now -> exists(now.server()))
                            .exists());
        }

        private boolean exists(ServerApi cluster) {
            return cluster.collections().list(path(), Project.DEFAULT, JsonNode.class).stream()
                    .anyMatch(entry ->
                            entry.path("location").asString("").equals(member)
                                    && entry.path("listen_address")
                                            .asString("")
                                            .equals(forward.listenAddress()));
        }

        private List<String> path() {
            return List.of("networks", forward.network(), "forwards");
        }
    }

    /// Gives the cluster the projects and profiles that a joining server's instances use.
    public record AddDefinitions(List<Project> projects, List<Profile> profiles)
            implements Task, Expecting {
        @Override
        public void run(StepContext context) {
            var cluster = context.server();
            projects.forEach(project ->
                    cluster.projects()
                            .create(
                                    PoolAdoption.newProject(
                                            project.name(),
                                            project.description(),
                                            project.config())));
            for (var profile : profiles) {
                // A new project comes with an empty default profile.
                if (profile.name().equals("default")) {
                    cluster.profiles()
                            .update(profile.project(), profile.name(), profile.writable(), "");
                } else {
                    cluster.profiles()
                            .create(
                                    profile.project(),
                                    new NewProfile(
                                            profile.name(),
                                            profile.description(),
                                            profile.config(),
                                            profile.devices()));
                }
            }
        }

        @Override
        public List<Postcondition> postconditions() {
            return Stream.concat(
                            projects.stream()
                                    .map(project ->
                                            StoredObjects.editable(
                                                            ResourceKinds.PROJECT,
                                                            new Entity.Project(project.name()))
                                                    .has(project.config())),
                            profiles.stream()
                                    .map(profile ->
                                            StoredObjects.editable(
                                                            ResourceKinds.PROFILE,
                                                            new Entity.Profile(
                                                                    profile.project(),
                                                                    profile.name()))
                                                    .has(profile.config())))
                    .toList();
        }
    }
}
