package dev.pileus.desktop.settings;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.shell.Content;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.settings.ServerKeys;
import dev.pileus.model.settings.SettingRisks;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;

/// Builds the content of each settings tab, depending on the server's keys, on whether it is
/// clustered, and on the client's rights.
final class SettingsPages {

    private final ClusterContext context;
    private final SettingsEditor editor;
    private final Optional<Content> scriptlet;
    private final KeyBrowser keys;

    /// The server facts that determine which fields a settings tab has. The tab is rebuilt only
    /// when these change.
    ///
    /// @param lacking the keys that the server does not have
    record Page(
            SettingsTab tab,
            boolean read,
            boolean restricted,
            boolean clustered,
            List<String> lacking) {

        static Page of(SettingsTab tab, ClusterImage image) {
            return new Page(
                    tab,
                    image.isRead(),
                    image.isRestricted(),
                    image.server().environment().serverClustered(),
                    Stream.of(
                                    ServerKeys.HEALING_THRESHOLD,
                                    ServerKeys.REBALANCE_INTERVAL,
                                    ServerKeys.SCRIPTLET)
                            .filter(key -> !image.capabilities().hasSetting(key))
                            .toList());
        }

        boolean has(String key) {
            return !lacking.contains(key);
        }
    }

    SettingsPages(ClusterContext context, SettingsEditor editor, Optional<Content> scriptlet) {
        this.context = context;
        this.editor = editor;
        this.scriptlet = scriptlet;
        keys = new KeyBrowser(context, editor);
    }

    SettingsEditor editor() {
        return editor;
    }

    void showGuide(SettingsTab tab) {
        context.shell().showGuide((tab == SettingsTab.ACCESS ? "access" : "settings") + ".md");
    }

    ObservableValue<Page> wanted(SettingsTab tab) {
        return context.cluster().image().map(image -> Page.of(tab, image));
    }

    Node open(Page page, Messages messages, Lifetime lifetime) {
        var form = new SettingsForm(editor, context.cluster().image(), messages, lifetime);
        if (!page.read()) {
            return form.notice("unread").node();
        }
        if (page.restricted()) {
            return form.notice("restricted").node();
        }
        return switch (page.tab()) {
            case DATABASE -> (page.clustered() ? database(form) : form.notice("standalone")).node();
            case FAILURES ->
                    (page.clustered() ? failures(page, form) : form.notice("standalone")).node();
            case PLACEMENT ->
                    (page.clustered() ? placement(page, form) : form.notice("standalone")).node();
            case IMAGES -> images(page, form).node();
            case ACCESS -> tokens(page, new AccessPage(context, messages).addTo(form)).node();
            case KEYS -> new KeysPage(context, editor, keys, messages, lifetime).node();
        };
    }

    private SettingsForm database(SettingsForm form) {
        return form.field(ServerKeys.MAX_VOTERS)
                .field(ServerKeys.MAX_STANDBY)
                .remarks(risks -> risks.roles().remarks())
                .changing(
                        "settings-roles",
                        RoleGrid.Roles::of,
                        roles -> RoleGrid.of(roles, form.messages()));
    }

    private SettingsForm failures(Page page, SettingsForm form) {
        form.field(ServerKeys.OFFLINE_THRESHOLD).remarks(SettingRisks::offline);
        return page.has(ServerKeys.HEALING_THRESHOLD)
                ? form.field(ServerKeys.HEALING_THRESHOLD).remarks(SettingRisks::healing)
                : form.notice("noHealing");
    }

    private SettingsForm placement(Page page, SettingsForm form) {
        if (page.has(ServerKeys.SCRIPTLET)) {
            scriptlet.ifPresent(form::add);
        } else {
            form.notice("noScriptlet");
        }
        if (!page.has(ServerKeys.REBALANCE_INTERVAL)) {
            return form.notice("noRebalancing");
        }
        return form.heading(Phrase.of("settings.rebalancing"))
                .remarks(SettingRisks::rebalancing)
                .field(ServerKeys.REBALANCE_INTERVAL)
                .field(ServerKeys.REBALANCE_THRESHOLD)
                .field(ServerKeys.REBALANCE_BATCH)
                .field(ServerKeys.REBALANCE_COOLDOWN);
    }

    private SettingsForm images(Page page, SettingsForm form) {
        if (page.clustered()) {
            form.field(ServerKeys.IMAGE_REPLICAS).remarks(SettingRisks::replicas);
        }
        return form.field(ServerKeys.AUTO_UPDATE_CACHED)
                .field(ServerKeys.AUTO_UPDATE_INTERVAL)
                .field(ServerKeys.CACHE_EXPIRY)
                .field(ServerKeys.IMAGE_COMPRESSION)
                .field(ServerKeys.IMAGE_ARCHITECTURE);
    }

    private SettingsForm tokens(Page page, SettingsForm form) {
        form.heading(Phrase.of("settings.expiry"))
                .field(ServerKeys.TRUST_TOKEN_EXPIRY)
                .remarks(SettingRisks::tokens);
        return page.clustered() ? form.field(ServerKeys.JOIN_TOKEN_EXPIRY) : form;
    }
}
