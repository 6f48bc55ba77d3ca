package dev.pileus.desktop.join;

import dev.pileus.api.JoinToken;
import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.cluster.ClusterStatus;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.change.MicroCloud;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.join.MembershipPlan;
import dev.pileus.model.join.token.JoinInvitation;
import dev.pileus.model.members.Replacements;
import dev.pileus.model.members.tokens.ExpectedMember;
import dev.pileus.model.members.tokens.JoinPlacement;
import dev.pileus.model.members.tokens.RevokeTokenRequest;
import dev.pileus.model.settings.access.TokenCertificates;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignD;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;

/// The actions that add or replace a member, and that copy, show or revoke a pending join token.
public final class JoinActions {
    private final ClusterContext context;
    private final InvitationService service;
    private final Connector connector;
    private final Path configuration;
    private final UnfinishedJoins unfinished;

    /// Creates the actions without registering them.
    ///
    /// @param connector connects to the servers that are to join
    public JoinActions(ClusterContext context, InvitationService service, Connector connector) {
        this.context = context;
        this.service = service;
        this.connector = connector;
        configuration = context.plans().sources().book().directory();
        unfinished = new UnfinishedJoins(context, configuration);
    }

    /// Registers the actions, until the connection ends.
    public void offer() {
        var survivors = new RepairSurvivors(context);
        survivors.watch();
        context.offer(
                Action.of(
                                "member.add",
                                Phrase.of("join.do.add"),
                                MaterialDesignP.PLUS,
                                entity ->
                                        entity instanceof Entity.Console
                                                && context.image().cluster().enabled(),
                                _ -> add(emptiestDomain(context.image())))
                        .needs(Right.ADMINISTER)
                        .onCharacter("+"));
        context.offer(
                Action.of(
                                ClusterStatus.REPLACE_MEMBER,
                                Phrase.of("join.do.replace"),
                                MaterialDesignS.SWAP_HORIZONTAL,
                                this::isReplaceable,
                                member -> replace(member.name()))
                        .needs(Right.ADMINISTER, _ -> new Entity.Console())
                        .unless(member ->
                                unfinished
                                        .running(member.name())
                                        .or(() -> survivors.hindrance(member.name()))));
        unfinished.watch();
        context.offer(
                Action.of(
                                "expected.copy",
                                Phrase.of("join.copyToken"),
                                MaterialDesignC.CONTENT_COPY,
                                this::hasUsableToken,
                                this::copyToken)
                        .needs(Right.NONE));
        context.offer(
                Action.of(
                                "expected.steps",
                                Phrase.of("join.do.steps"),
                                MaterialDesignF.FORMAT_LIST_CHECKS,
                                this::hasUsableToken,
                                this::showSteps)
                        .needs(Right.NONE));
        context.offer(
                Action.of(
                                "expected.revoke",
                                Phrase.of("join.do.revoke"),
                                MaterialDesignD.DELETE,
                                entity -> expected(entity).isPresent(),
                                this::revoke)
                        .on("Delete")
                        .dangerous());
    }

    private boolean hasUsableToken(Subject entity) {
        return expected(entity)
                .flatMap(ExpectedMember::token)
                .filter(token ->
                        !TokenCertificates.isOutdated(token.fingerprint(), context.image()))
                .isPresent();
    }

    /// Returns the failure domain with the fewest members.
    static String emptiestDomain(ClusterImage image) {
        return image.members().stream()
                .collect(
                        Collectors.groupingBy(
                                member -> member.member().failureDomain(),
                                TreeMap::new,
                                Collectors.counting()))
                .entrySet()
                .stream()
                .min(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(ExpectedMember.DEFAULT);
    }

    /// Returns the servers that running plans of this window are joining, each with its placement.
    public List<ExpectedMember> joining() {
        var joining = new ArrayList<ExpectedMember>();
        for (var change : context.plans().runningChanges()) {
            if (change instanceof MembershipPlan plan && plan.work().isPresent()) {
                var intent = plan.work().get().intent();
                var place = intent.records().placement();
                joining.add(
                        new ExpectedMember(
                                intent.name(),
                                place.failureDomain(),
                                place.groups(),
                                Optional.empty()));
            }
        }
        return joining;
    }

    /// Returns an expected member, unless its token belongs to a running plan of this window.
    private Optional<ExpectedMember> expected(Subject entity) {
        return entity instanceof Entity.ExpectedMember(var name)
                        && joining().stream().noneMatch(own -> own.name().equals(name))
                ? ExpectedMember.of(context.image()).stream()
                        .filter(one -> one.name().equals(name))
                        .findFirst()
                : Optional.empty();
    }

    /// Opens the wizard that adds a member, with the given failure domain filled in.
    public void add(String failureDomain) {
        var obstacle = MicroCloud.joinObstacle(context.image());
        if (obstacle.isPresent()) {
            context.shell().tell(Tone.CAUTION, obstacle.get().sentences());
            return;
        }
        var inputs = MembershipInputs.joining(context.image(), configuration, failureDomain);
        var ways = new ArrayList<MembershipForms.OtherWay>();
        if (service.sandbox().isPresent()) {
            ways.add(
                    new MembershipForms.OtherWay(
                            "join-in-sandbox",
                            Phrase.of("join.other.sandbox"),
                            () -> invite(inputs.member, JoinInputs.Way.SANDBOX)));
        }
        ways.add(
                new MembershipForms.OtherWay(
                        "join-by-token",
                        Phrase.of("join.other.token"),
                        () -> invite(inputs.member, JoinInputs.Way.ANSWER)));
        MembershipWorkflow.start(context, inputs, ways);
    }

    private void invite(JoinInputs inputs, JoinInputs.Way way) {
        inputs.way.set(way);
        context.open(close ->
                new JoinWorkflow(
                        context.cluster().image(),
                        service,
                        connector,
                        context.tasks(),
                        inputs,
                        close));
    }

    private boolean isReplaceable(Subject entity) {
        return entity instanceof Entity.Member(var name)
                && Replacements.isOffered(context.image(), name);
    }

    private void replace(String member) {
        var inputs =
                unfinished
                        .replacementOf(member)
                        .orElseGet(() ->
                                MembershipInputs.replacing(context.image(), configuration, member));
        MembershipWorkflow.start(context, inputs, List.of());
    }

    private void copyToken(Subject entity) {
        expected(entity)
                .flatMap(ExpectedMember::token)
                .ifPresent(token -> {
                    Widgets.copyToClipboard(token.encode());
                    context.shell().tell(Tone.OK, Phrase.of("join.tokenCopied", entity.name()));
                });
    }

    /// Returns the failure domain and groups stored for a join token, or derives them if the token
    /// was issued outside the console.
    private JoinPlacement placement(ExpectedMember expected, JoinToken token) {
        var known =
                JoinPlacement.in(context.image().server()).stream()
                        .filter(one -> one.name().equals(expected.name()))
                        .findFirst();
        return known.filter(one -> one.expiresAt().equals(token.expiresAt()))
                .orElseGet(() ->
                        new JoinPlacement(
                                expected.name(),
                                expected.failureDomain(),
                                expected.groups(),
                                token.expiresAt(),
                                known.map(JoinPlacement::older).orElse(List.of()),
                                List.of()));
    }

    private void showSteps(Subject entity) {
        expected(entity)
                .ifPresent(one ->
                        one.token()
                                .map(token -> new JoinInvitation(placement(one, token), token))
                                .ifPresent(invitation ->
                                        context.open(close ->
                                                JoinWorkflow.of(
                                                        invitation,
                                                        context.cluster().image(),
                                                        service,
                                                        connector,
                                                        context.tasks(),
                                                        close))));
    }

    private void revoke(Subject entity) {
        context.plans().run(new RevokeTokenRequest(entity.name()));
    }
}
