package dev.pileus.desktop.settings;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.change.Proposal;
import dev.pileus.desktop.cluster.ClusterStatus;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.settings.access.AccessRequest;
import dev.pileus.model.settings.access.ClientScope;
import dev.pileus.model.settings.access.OpenToken;
import dev.pileus.model.settings.access.TrustedClient;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.Optional;
import java.util.function.Consumer;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignK;

/// The actions that issue and copy trust tokens, and that restrict and revoke trusted clients.
final class AccessActions {
    static final String ISSUE = ClusterStatus.ISSUE_TRUST_TOKEN;
    static final String RESTRICT = "access.restrict";
    static final String REVOKE = "access.revoke";

    private final ClusterContext context;

    AccessActions(ClusterContext context) {
        this.context = context;
    }

    /// Registers the actions on trust tokens and trusted clients, until the connection ends.
    void offer() {
        context.offer(
                Action.of(
                                ISSUE,
                                Phrase.of(ISSUE),
                                MaterialDesignK.KEY_PLUS,
                                Entity.Console.class::isInstance,
                                _ -> issue())
                        .needs(Right.CREATE, _ -> new Entity.Certificate("")));
        context.offer(onClient(RESTRICT, MaterialDesignA.ACCOUNT_LOCK_OUTLINE, this::restrict));
        context.offer(
                onClient(REVOKE, MaterialDesignA.ACCOUNT_REMOVE_OUTLINE, this::revoke)
                        .dangerous()
                        .on("Delete"));
        context.offer(
                Action.of(
                                "access.revokeToken",
                                Phrase.of(REVOKE),
                                MaterialDesignK.KEY_REMOVE,
                                entity -> unused(entity).isPresent(),
                                entity -> unused(entity).ifPresent(this::revoke))
                        .dangerous()
                        .on("Delete"));
        context.offer(
                Action.of(
                        "access.copy",
                        Phrase.of("access.copy"),
                        MaterialDesignC.CONTENT_COPY,
                        entity -> token(entity).isPresent(),
                        entity -> token(entity).ifPresent(this::copy)));
    }

    private Action onClient(String id, Ikon icon, Consumer<TrustedClient> run) {
        return Action.of(
                        id,
                        Phrase.of(id),
                        icon,
                        entity -> client(entity).isPresent(),
                        entity -> client(entity).ifPresent(run))
                .unless(entity ->
                        client(entity).flatMap(TrustedClient::refusal).map(Remark::sentences));
    }

    private Optional<TrustedClient> client(Subject entity) {
        return entity instanceof Entity.Certificate(var fingerprint)
                ? TrustedClient.find(context.image(), fingerprint)
                : Optional.empty();
    }

    private Optional<OpenToken> unused(Subject entity) {
        return entity instanceof Entity.Operation(var id)
                ? OpenToken.find(context.image(), id)
                : Optional.empty();
    }

    private Optional<OpenToken> token(Subject entity) {
        return unused(entity).filter(open -> !open.isOutdated(context.image()));
    }

    void revoke(OpenToken token) {
        context.plans()
                .propose(new AccessRequest.RevokeTrustToken(token.operation(), token.name()));
    }

    private void issue() {
        context.<AccessRequest.IssueToken>ask(
                finished -> ScopeWorkflow.forToken(context, finished),
                request ->
                        context.plans()
                                .propose(
                                        Proposal.of(request)
                                                .undoneBy(
                                                        Phrase.of("access.copy"),
                                                        () -> copyNamed(request.name()))));
    }

    /// Copies a newly issued trust token to the clipboard, or opens the token list if the token has
    /// not been loaded yet.
    private void copyNamed(String name) {
        OpenToken.in(context.image()).stream()
                .filter(token -> token.name().equals(name))
                .findFirst()
                .ifPresentOrElse(this::copy, () -> SettingsTab.ACCESS.show(context.shell()));
    }

    private void copy(OpenToken open) {
        Widgets.copyToClipboard(open.token().encode());
        context.shell().tell(Tone.OK, Phrase.of("access.copied", open.name()));
    }

    private void restrict(TrustedClient client) {
        var before = ClientScope.of(client.entry());
        context.<ClientScope>ask(
                finished -> ScopeWorkflow.forClient(context, client, finished),
                after ->
                        context.plans()
                                .propose(
                                        new AccessRequest.RestrictClient(
                                                client.entry().fingerprint(), before, after)));
    }

    private void revoke(TrustedClient client) {
        context.plans().propose(new AccessRequest.RevokeClient(client.entry().fingerprint()));
    }
}
