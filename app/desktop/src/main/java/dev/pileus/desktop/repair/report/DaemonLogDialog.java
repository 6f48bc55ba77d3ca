package dev.pileus.desktop.repair.report;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.repair.evidence.DaemonLog;
import dev.pileus.model.repair.outage.KnownMembers;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.control.Button;

/// Shows the end of the log of a member's daemon, which is read on its host.
public record DaemonLogDialog(ClusterContext context, String member) implements Content {

    private static final int LINES = 200;

    @Override
    public Node open(Messages messages, Lifetime shown) {
        var card = new TextCard(messages);
        var copy =
                Widgets.button(
                        "log-copy",
                        messages.text("wizard.copy"),
                        () -> Widgets.copyToClipboard(card.area().getText()));
        var refresh = Widgets.button("log-refresh", messages.text("members.log.refresh"), () -> {});
        refresh.setOnAction(_ -> read(card, refresh, messages, shown));
        card.area().setText(messages.text("members.log.reading"));
        read(card, refresh, messages, shown);
        var hosts =
                Widgets.button(
                        "log-hosts",
                        messages.text("services.hosts"),
                        () ->
                                context.visit(
                                        "services.hosts",
                                        () -> context.shell().dialog().set(Optional.of(this))));
        return card.frame(
                context.shell(),
                Phrase.of("members.log.title", member),
                Phrase.of("members.log.note"),
                hosts,
                copy,
                refresh);
    }

    private void read(TextCard card, Button refresh, Messages messages, Lifetime shown) {
        var members = new KnownMembers(context.plans().sources(), context.image());
        refresh.setDisable(true);
        context.tasks()
                .start(
                        "read the log of " + member,
                        shown,
                        () -> members.log(member, LINES),
                        entries -> {
                            refresh.setDisable(false);
                            card.hideError();
                            card.area().clear();
                            card.area().appendText(text(entries, messages));
                        },
                        failure -> {
                            refresh.setDisable(false);
                            card.area().clear();
                            card.showError(Phrase.of("members.log.failed", ErrorTexts.of(failure)));
                        });
    }

    private static String text(List<DaemonLog.Entry> entries, Messages messages) {
        if (entries.isEmpty()) {
            return messages.text("members.log.empty");
        }
        var moments = messages.moments();
        return entries.stream()
                .map(entry ->
                        entry.at()
                                        .map(at ->
                                                moments.date(at)
                                                        + " "
                                                        + moments.secondOf(at)
                                                        + "  ")
                                        .orElse("")
                                + entry.text())
                .collect(Collectors.joining("\n"));
    }
}
