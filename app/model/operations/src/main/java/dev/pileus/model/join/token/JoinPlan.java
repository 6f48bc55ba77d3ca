package dev.pileus.model.join.token;

import dev.pileus.api.Certificate;
import dev.pileus.client.ClientException;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.MicroCloud;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.join.server.WorkingMember;
import dev.pileus.model.members.tokens.JoinPlacement;
import dev.pileus.model.members.tokens.TokenRevocation;
import dev.pileus.model.resources.stored.StoredObjects;
import dev.pileus.model.resources.stored.StoredValues;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// A single-step plan for adding a member: issuing a token, joining, or applying or deleting the
/// stored placement. The wizard shows it in place of the plan dialog.
///
/// @param name the name of the new member
/// @param clears whether the server loses what it holds
record JoinPlan(String key, String name, Task task, List<Remark> obstacles, boolean clears)
        implements StepPlan {
    /// Plans to issue a join token and to store the new member's failure domain and groups. An
    /// older token for the same name becomes invalid.
    static JoinPlan invite(
            JoinInvitation.Request wanted, ClusterImage image, Consumer<JoinInvitation> issued) {
        var obstacles =
                NewCluster.canBeCalled(wanted.name())
                        ? obstacles(wanted.name(), image)
                        : List.of(Remark.danger("join.name.bad"));
        return new JoinPlan(
                "join.plan.invite.", wanted.name(), new Issue(wanted, issued), obstacles, false);
    }

    /// Plans the join of a server. Accepts any name that the cluster has issued a token for.
    static JoinPlan join(
            JoinRequest wanted,
            ClusterImage image,
            Connector connector,
            Consumer<RemoteJoin.Problem> failed) {
        var name = wanted.token().serverName();
        var obstacles = new ArrayList<>(obstacles(name, image));
        if (!RemoteJoin.isAddress(wanted.address())) {
            obstacles.add(Remark.danger("join.plan.badAddress", wanted.address()));
        }
        var remote = new RemoteJoin(connector, image.server().environment().certificate());
        return new JoinPlan(
                "join.plan.join.",
                name,
                new Join(remote, wanted, failed),
                List.copyOf(obstacles),
                wanted.clears());
    }

    /// Plans to give a new member the failure domain and groups that were stored for it in the
    /// server configuration, and then to delete that configuration key.
    static JoinPlan assign(JoinPlacement placement, Consumer<ClientException> failed) {
        return new JoinPlan(
                "join.plan.assign.",
                placement.name(),
                new Assign(placement, failed),
                List.of(),
                false);
    }

    /// Plans to delete the failure domain and groups stored for a joining server, once they do not
    /// apply.
    static JoinPlan forget(String name) {
        return new JoinPlan("join.plan.forget.", name, new Forget(name), List.of(), false);
    }

    private static List<Remark> obstacles(String name, ClusterImage image) {
        if (image.isRestricted()) {
            return List.of(
                    new Remark(
                            Tone.DANGER,
                            Phrase.of("plan.forbidden"),
                            Phrase.of("plan.forbidden.detail")));
        }
        return image.member(name).isPresent()
                ? List.of(Remark.danger("join.name.taken", name))
                : MicroCloud.joinObstacle(image).stream().toList();
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        var server = Affected.Type.MEMBER.named(name);
        return clears
                ? List.of(Effect.of(Effect.Kind.DATA_LOST, server, "join.effect.cleared"))
                : List.of();
    }

    @Override
    public List<Object> arguments() {
        return List.of(name);
    }

    /// Returns the result message for the kind `done`, and the plan's title for every other kind of
    /// text, since the plan has a single step.
    @Override
    public Phrase text(String kind) {
        return Phrase.of(key + (kind.equals("done") ? kind : "title"), name);
    }

    @Override
    public List<Step> steps() {
        return List.of(new Step(name, text("title"), Phrase.verbatim(""), "", task));
    }

    private record Issue(JoinInvitation.Request wanted, Consumer<JoinInvitation> issued)
            implements Task, Expecting {
        /// How long a joining server's stored failure domain and groups are kept after its token
        /// has expired.
        private static final Duration KEPT = Duration.ofDays(1);

        @Override
        public void run(StepContext context) {
            var server = context.server();
            var name = wanted.name();
            var older =
                    JoinPlacement.certificates(server.certificates().list(), name)
                            .map(Certificate::fingerprint)
                            .toList();
            var token = server.joinTokens().create(name);
            var placement =
                    new JoinPlacement(
                            name,
                            wanted.failureDomain(),
                            wanted.groups(),
                            token.expiresAt(),
                            older,
                            wanted.settings());
            var config = new HashMap<String, String>();
            JoinPlacement.in(server.server().get()).stream()
                    .filter(old -> old.expiresAt().plus(KEPT).isBefore(token.expiresAt()))
                    .forEach(old -> config.put(JoinPlacement.key(old.name()), ""));
            config.put(JoinPlacement.key(name), placement.value());
            server.server().set(config);
            issued.accept(new JoinInvitation(placement, token));
        }

        @Override
        public List<Postcondition> postconditions() {
            return List.of(TokenRevocation.token(wanted.name()).exists());
        }
    }

    private record Join(RemoteJoin remote, JoinRequest wanted, Consumer<RemoteJoin.Problem> failed)
            implements Task {
        @Override
        public void run(StepContext context) {
            var problem =
                    remote.run(
                            context.server().route(),
                            wanted.target(),
                            wanted.address(),
                            wanted.token(),
                            wanted.config(),
                            wanted.clears());
            if (problem.isPresent()) {
                failed.accept(problem.get());
                throw new FailedException(problem.get().why());
            }
        }
    }

    private record Assign(JoinPlacement placement, Consumer<ClientException> failed)
            implements Task, Expecting {
        @Override
        public void run(StepContext context) {
            try {
                context.server()
                        .members()
                        .change(
                                placement.name(),
                                present ->
                                        present.withFailureDomain(placement.failureDomain())
                                                .withGroups(placement.groups()));
                new Forget(placement.name()).run(context);
            } catch (ClientException refusal) {
                failed.accept(refusal);
                throw refusal;
            }
        }

        @Override
        public List<Postcondition> postconditions() {
            var place =
                    StoredValues.withSet(
                            Map.of("failure_domain", placement.failureDomain()),
                            "groups",
                            placement.groups());
            return List.of(
                    StoredObjects.member(placement.name()).has(place),
                    new WorkingMember(placement.name()));
        }
    }

    private record Forget(String name) implements Task, Expecting {
        @Override
        public void run(StepContext context) {
            context.server().server().set(Map.of(JoinPlacement.key(name), ""));
        }

        @Override
        public List<Postcondition> postconditions() {
            return List.of(StoredObjects.server().has(Map.of(JoinPlacement.key(name), "")));
        }
    }
}
