package dev.pileus.desktop.connections.wizard;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.CopyBox;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.connections.Browser;
import dev.pileus.model.connections.CommandLineLogin.LoginException;
import dev.pileus.model.connections.ConnectionNames;
import dev.pileus.model.connections.Logins;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.net.URI;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.layout.HBox;

/// A login at the identity provider: shows the address and the code, and waits for the approval.
/// The end of its lifetime cancels it. FX thread only.
final class SignOn implements Content {
    private final Logins logins;
    private final SavedConnection connection;
    private final Tasks tasks;
    private final Lifetime lifetime;
    private final Consumer<SavedConnection> approved;
    private final ObjectProperty<State> state = new SimpleObjectProperty<>(new Asking());
    private final BooleanProperty noBrowser = new SimpleBooleanProperty();

    private sealed interface State {}

    private record Asking() implements State {}

    private record Waiting(Logins.Pending login) implements State {}

    private record Failed(Phrase reason) implements State {}

    private record Approved() implements State {}

    SignOn(
            Logins logins,
            SavedConnection connection,
            Tasks tasks,
            Lifetime lifetime,
            Consumer<SavedConnection> approved) {
        this.logins = logins;
        this.connection = connection;
        this.tasks = tasks;
        this.lifetime = lifetime;
        this.approved = approved;
    }

    /// Asks the provider for a new code.
    SignOn start() {
        state.set(new Asking());
        tasks.start(
                "begin a login", lifetime, () -> logins.begin(connection), this::await, this::fail);
        return this;
    }

    private void await(Logins.Pending login) {
        state.set(new Waiting(login));
        tasks.start(
                "await a login",
                lifetime,
                login::await,
                loggedIn -> {
                    state.set(new Approved());
                    approved.accept(loggedIn);
                },
                this::fail);
    }

    private void fail(Throwable failure) {
        state.set(new Failed(wordsOf(failure)));
    }

    static Phrase wordsOf(Throwable failure) {
        return failure instanceof LoginException refused ? refused.words() : ErrorTexts.of(failure);
    }

    @Override
    public Node open(Messages messages, Lifetime shown) {
        var form = new Form(messages, shown).id("sign-on");
        return form.heading(
                        Phrase.of("connect.signOn", ConnectionNames.addressOf(connection)),
                        Phrase.of("connect.signOn.hint"))
                .changing("sign-on-state", () -> Optional.of(draw(form.part()).node()), state)
                .node();
    }

    private Form draw(Form form) {
        return switch (state.get()) {
            case Asking() -> form.note(Phrase.of("connect.signOn.asking"));
            case Waiting(var login) -> instructions(form, login);
            case Approved() -> form.note(Phrase.of("connect.signOn.approved"));
            case Failed(var reason) ->
                    form.verdict(Tone.DANGER, Phrase.of("connect.signOn.failed"), reason)
                            .add(
                                    new HBox(
                                            Widgets.button(
                                                    "sign-on-again",
                                                    form.messages().text("connect.signOn.again"),
                                                    this::start)));
        };
    }

    private Form instructions(Form form, Logins.Pending login) {
        var messages = form.messages();
        var code = CopyBox.of(messages, login.code());
        code.setId("sign-on-code");
        var browse =
                Widgets.button(
                        "sign-on-browser",
                        messages.text("connect.signOn.browser"),
                        () -> browse(login.address()));
        browse.getStyleClass().add("accent");
        FxThread.later(browse::requestFocus);
        var waiting =
                new Note(
                        Tone.NEUTRAL,
                        Phrase.of("connect.signOn.waiting", new Phrase.Moment(login.expiresAt())));
        return form.section(Phrase.of("connect.signOn.address"))
                .add(CopyBox.of(messages, login.address().toString()))
                .section(Phrase.of("connect.signOn.code"))
                .add(code)
                .add(new HBox(browse))
                .note(
                        () ->
                                noBrowser.get()
                                        ? new Note(
                                                Tone.CAUTION, Phrase.of("connect.signOn.noBrowser"))
                                        : waiting,
                        noBrowser);
    }

    private void browse(URI address) {
        tasks.start(
                "open a browser",
                lifetime,
                () -> Browser.ofThisProcess().open(address),
                opened -> noBrowser.set(!opened),
                _ -> noBrowser.set(true));
    }
}
