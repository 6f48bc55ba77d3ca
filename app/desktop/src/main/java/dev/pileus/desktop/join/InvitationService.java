package dev.pileus.desktop.join;

import dev.pileus.client.ClientException;
import dev.pileus.client.Failure;
import dev.pileus.client.ServerApi;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.settings.SettingsTab;
import dev.pileus.desktop.shell.WindowNotice;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.SandboxProgram;
import dev.pileus.model.join.token.JoinInvitation;
import dev.pileus.model.join.token.JoinRequest;
import dev.pileus.model.join.token.JoinRunner;
import dev.pileus.model.join.token.MemberSettings;
import dev.pileus.model.join.token.RemoteJoin;
import dev.pileus.model.members.tokens.ExpectedMember;
import dev.pileus.model.members.tokens.JoinPlacement;
import dev.pileus.model.members.tokens.RevokeTokenRequest;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Issues join tokens, and assigns each server its failure domain and groups once it has joined,
/// since a token cannot carry them. Every console assigns them, so the one that issued the token
/// may be closed meanwhile.
public final class InvitationService {
    private static final Logger LOG = LoggerFactory.getLogger(InvitationService.class);

    /// How long the failure domain and groups stored for a joining server are kept while neither
    /// its join token nor the member is listed. The lists are read in separate requests, so a valid
    /// token may be missing briefly. Also limits how long a failed assignment is retried.
    private static final Duration CERTAIN = Duration.ofSeconds(45);

    private final ClusterContext context;
    private final ServerApi server;
    private final JoinRunner joins;
    private final Set<String> welcomed = new HashSet<>();
    private final Map<String, Instant> abandoned = new HashMap<>();
    private final Map<String, Instant> refused = new HashMap<>();

    /// Starts watching for servers that have joined.
    public InvitationService(ClusterContext context) {
        this.context = context;
        this.server = context.server();
        this.joins = new JoinRunner(PlanRunner.of(context.connection()));
        context.lifetime().follow(context.cluster().image(), this::applyJoinPlacements);
    }

    void showDatabaseSettings() {
        SettingsTab.DATABASE.show(context.shell());
    }

    /// Returns a task that starts another server in the cluster's sandbox; empty if the cluster
    /// does not run in one.
    Optional<Callable<SandboxProgram.Newcomer>> sandbox() {
        var servers = context.connection().connection().endpoints();
        return SandboxProgram.ofThisConsole()
                .flatMap(program ->
                        SandboxProgram.folder(servers.getFirst())
                                .map(folder -> () -> program.addServer(folder)));
    }

    /// Issues a join token and stores the new server's failure domain and groups; blocks.
    ///
    /// @param replaced the name in an earlier token, which is revoked first
    JoinInvitation invite(
            JoinInvitation.Request wanted,
            Optional<String> replaced,
            ClusterImage image,
            Consent consent) {
        var failure = replaced.flatMap(name -> revoke(name, image, consent));
        if (failure.isPresent()) {
            throw new StepPlan.FailedException(failure.get());
        }
        return joins.invite(wanted, image, consent);
    }

    /// Makes a server join the cluster through that server's API, and returns the problem if it
    /// fails; blocks.
    Optional<RemoteJoin.Problem> join(
            JoinRequest wanted, ClusterImage image, Connector connector, Consent consent) {
        return joins.join(wanted, image, connector, consent);
    }

    /// Reads the existing members' values of the member-specific configuration keys; blocks.
    MemberSettings settings(ClusterImage image) {
        return MemberSettings.read(server, image);
    }

    /// Revokes a token whose join has failed or was given up; blocks.
    ///
    /// @return why it was not revoked; empty if it was
    Optional<Phrase> revoke(String name, ClusterImage image, Consent consent) {
        return joins.attempt(
                Planner.plan(new RevokeTokenRequest(name), context.facts(image)), consent);
    }

    /// Proposes the removal of a server that became a member although its join failed.
    void remove(String name) {
        context.shell().actions().run("member.remove", new Entity.Member(name));
    }

    private void applyJoinPlacements(ClusterImage image) {
        if (context.connection().mark().readOnly()) {
            return;
        }
        for (var placement : JoinPlacement.in(image.server())) {
            var member = image.member(placement.name());
            if (member.isEmpty()) {
                forgetIfAbandoned(placement.name(), image);
                continue;
            }
            boolean grouped = image.capabilities().placement().hasClusterGroups();
            switch (JoinPlacement.useFor(member.get().member(), grouped)) {
                case LATER -> {
                    // Postpones assigning the new member's failure domain and groups until a later
                    // update of the cluster state.
                }
                case NOW -> {
                    if (welcomed.add(placement.name())) {
                        welcome(placement, image.takenAt());
                    }
                }
                case NEVER -> {
                    if (welcomed.add(placement.name())) {
                        forgetLater(placement.name());
                    }
                }
            }
        }
    }

    /// Deletes the failure domain and groups stored for a join token that was revoked elsewhere, so
    /// that they do not apply to a later token for the same name.
    private void forgetIfAbandoned(String name, ClusterImage image) {
        boolean expected =
                ExpectedMember.of(image).stream().anyMatch(one -> one.name().equals(name));
        if (expected || !(image.link() instanceof Link.Connected)) {
            abandoned.remove(name);
            return;
        }
        var since = abandoned.computeIfAbsent(name, _ -> image.takenAt());
        if (since.plus(CERTAIN).isBefore(image.takenAt())) {
            abandoned.remove(name);
            forgetLater(name);
        }
    }

    private void forgetLater(String name) {
        context.start(
                "forget where " + name + " belongs",
                () -> {
                    joins.forget(name);
                    return name;
                },
                welcomed::remove,
                failure -> LOG.warn("Where {} belongs was not forgotten", name, failure));
    }

    private void welcome(JoinPlacement placement, Instant now) {
        context.start(
                "welcome " + placement.name(),
                () -> {
                    joins.assign(placement);
                    return true;
                },
                _ -> {
                    welcomed.remove(placement.name());
                    refused.remove(placement.name());
                    context.shell()
                            .tell(
                                    WindowNotice.of(
                                            Tone.OK,
                                            Phrase.of(
                                                    "join.welcome",
                                                    placement.name(),
                                                    placement.failureDomain(),
                                                    String.join(", ", placement.groups()))));
                },
                failure -> {
                    LOG.warn("{} was not described", placement.name(), failure);
                    var since = refused.computeIfAbsent(placement.name(), _ -> now);
                    if (isPassing(failure) && now.isBefore(since.plus(CERTAIN))) {
                        // Retries assigning the failure domain and groups on the next
                        // update of the cluster state.
                        welcomed.remove(placement.name());
                        return;
                    }
                    refused.remove(placement.name());
                    context.shell()
                            .tell(
                                    WindowNotice.of(
                                            Tone.DANGER,
                                            Phrase.of(
                                                    "join.undescribed",
                                                    placement.name(),
                                                    ErrorTexts.of(failure))));
                });
    }

    /// Returns whether a failure may be transient, as when the database elects a leader while a
    /// member joins.
    private static boolean isPassing(Throwable failure) {
        return !(failure instanceof ClientException refusal)
                || !(refusal.failure() instanceof Failure.Refused(var status, _))
                || status >= HttpURLConnection.HTTP_INTERNAL_ERROR;
    }
}
