package dev.pileus.desktop.connections.wizard;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.shell.WindowNotice;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.Logins;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignL;

/// Logs out of the open cluster and in again, and says when its login has ended. The connection
/// stays open throughout, and with it every view, editor and dialog.
public final class LoginActions {
    private static final double WIDTH = 640;
    private static final double HEIGHT = 480;

    private final ClusterContext context;
    private final Shell shell;
    private final Logins logins;
    private final Runnable refresh;

    /// Creates the actions of a connected cluster.
    ///
    /// @param refresh reads the cluster again
    public LoginActions(ClusterContext context, Connector connector, Runnable refresh) {
        this.context = context;
        this.shell = context.shell();
        this.logins = connector.via(context.connection().route()).logins();
        this.refresh = refresh;
    }

    /// Registers the actions until the connection ends, if it uses single sign-on.
    public void offer() {
        if (!Logins.isUsedBy(connection())) {
            return;
        }
        context.offer(
                Action.of(
                        "connect.login",
                        Phrase.of("connect.login"),
                        MaterialDesignL.LOGIN,
                        entity -> entity instanceof Entity.Console && end().isPresent(),
                        _ -> logIn()));
        context.offer(
                Action.of(
                        "connect.logout",
                        Phrase.of("connect.logout"),
                        MaterialDesignL.LOGOUT,
                        entity -> entity instanceof Entity.Console && end().isEmpty(),
                        _ -> logOut()));
        context.lifetime().follow(context.cluster().image().map(_ -> end()), _ -> showBanner());
        context.lifetime().follow(shell.dialog(), _ -> showBanner());
        context.lifetime().atEnd(() -> shell.banner().set(Optional.empty()));
    }

    private SavedConnection connection() {
        return context.connection().current();
    }

    private Optional<Instant> end() {
        return context.image().link() instanceof Link.Interrupted(var trouble, var since)
                        && Logins.hasEnded(trouble)
                ? Optional.of(since)
                : Optional.empty();
    }

    private boolean isLoggingIn() {
        return shell.dialog().get().orElse(null) instanceof LoginDialog;
    }

    private void showBanner() {
        var again = new WindowNotice.Choice(Phrase.of("connect.login"), this::logIn);
        shell.banner()
                .set(
                        end().filter(_ -> !isLoggingIn())
                                .map(since ->
                                        Phrase.of(
                                                "connect.login.ended",
                                                context.clusterName(),
                                                since))
                                .map(text -> new WindowNotice(Tone.DANGER, text, List.of(again))));
    }

    private void logOut() {
        context.start(
                "log out",
                () -> logins.logout(connection()),
                result -> {
                    shell.tell(Tone.NEUTRAL, result);
                    refresh.run();
                },
                failure -> shell.tell(Tone.DANGER, SignOn.wordsOf(failure)));
    }

    private void logIn() {
        var open = context.lifetime().child();
        var signOn =
                new SignOn(
                        logins,
                        connection(),
                        context.tasks(),
                        open,
                        _ -> {
                            refresh.run();
                            open.close();
                        });
        var dialog = new LoginDialog(signOn.start(), shell.dialog().get(), open);
        var shown = Optional.<Content>of(dialog);
        shell.dialog().set(shown);
        open.atEnd(() -> {
            if (shell.dialog().get().equals(shown)) {
                shell.dialog().set(dialog.covered().filter(below -> !below.hasEnded()));
            }
        });
        open.follow(
                shell.dialog(),
                now -> {
                    if (!now.equals(shown) && !now.flatMap(Content::covered).equals(shown)) {
                        open.close();
                    }
                });
    }

    /// Covers the open dialog, which returns with its input.
    private record LoginDialog(SignOn signOn, Optional<Content> covered, Lifetime lifetime)
            implements Content {
        @Override
        public Node open(Messages messages, Lifetime shown) {
            var cancel =
                    Widgets.button(
                            "sign-on-cancel", messages.text("wizard.cancel"), lifetime::close);
            cancel.setCancelButton(true);
            var body =
                    new VBox(16, Widgets.scrolled(signOn.open(messages, shown), "dialog-scroll"));
            body.setPrefHeight(HEIGHT);
            body.getStylesheets().add(Widgets.styleSheet("/css/wizard.css"));
            return Widgets.dialog(body, WIDTH, cancel);
        }

        @Override
        public boolean hasEnded() {
            return lifetime.hasEnded();
        }

        @Override
        public boolean leavesCoveredRunning() {
            return true;
        }
    }
}
