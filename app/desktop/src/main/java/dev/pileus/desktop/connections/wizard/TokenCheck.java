package dev.pileus.desktop.connections.wizard;

import dev.pileus.client.ClientException;
import dev.pileus.client.Endpoint;
import dev.pileus.client.HostAddress;
import dev.pileus.client.Timeouts;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.wizards.CheckList;
import dev.pileus.desktop.wizards.CheckList.Check;
import dev.pileus.desktop.wizards.CheckList.Mark;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.desktop.wizards.WizardWorkflow.WizardError.Remedy;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.OpeningTexts;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import dev.pileus.trust.Fingerprint;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.scene.Node;

/// Decodes a join or trust token, and checks that its servers still present its certificate.
final class TokenCheck extends FormWorkflow {
    private static final Timeouts SHORT =
            new Timeouts(Duration.ofSeconds(3), Duration.ofSeconds(5), Duration.ofSeconds(8));

    private final Tasks tasks;
    private final Connector connector;
    private final Consumer<String> connect;
    private final StringProperty token = new SimpleStringProperty("");
    private final ObjectProperty<Map<String, Check>> answers = new SimpleObjectProperty<>(Map.of());
    private Lifetime asking = new Lifetime();

    TokenCheck(Tasks tasks, Connector connector, Consumer<String> connect) {
        super(tasks, Phrase.of("connect.check.title"), Phrase.of("connect.check.again"));
        this.tasks = tasks;
        this.connector = connector;
        this.connect = connect;
        watch(List.of(token));
        token.addListener(_ -> finish());
    }

    @Override
    protected void fill(Form form) {
        form.section(Phrase.of("connect.check.token"))
                .token("token", token, this::next)
                .changing("token-verdict", () -> verdict(form), token)
                .changing(
                        "token-facts",
                        () -> TokenReading.of(token.get()).draw(form.messages()),
                        token)
                .changing("token-servers", () -> servers(form), answers);
    }

    /// Returns true, so that the button reads Close instead of Cancel: checking a token changes
    /// nothing.
    @Override
    protected boolean isEnd(Page page) {
        return true;
    }

    @Override
    protected Optional<Remedy> extra(Page page) {
        return usable(token.get())
                .filter(read -> read.purpose() == TokenReading.Purpose.CLIENT)
                .map(_ ->
                        new Remedy(
                                Phrase.of("connect.check.use"), () -> connect.accept(token.get())));
    }

    @Override
    protected boolean isExtraDestructive() {
        return false;
    }

    private static Optional<TokenReading.Usable> usable(String text) {
        return TokenReading.of(text) instanceof TokenReading.Usable read
                ? Optional.of(read)
                : Optional.empty();
    }

    private Optional<Node> verdict(Form form) {
        var messages = form.messages();
        return usable(token.get())
                .map(read -> {
                    var now = messages.moments().now();
                    boolean expired = read.expiresAt().filter(now::isAfter).isPresent();
                    var end = expired ? ".expired" : "";
                    return new Form(messages, new Lifetime())
                            .verdict(
                                    expired ? Tone.DANGER : Tone.NEUTRAL,
                                    Phrase.of(
                                            "connect.check."
                                                    + read.purpose().name().toLowerCase(Locale.ROOT)
                                                    + end,
                                            read.name()),
                                    Phrase.of("connect.check" + end + ".advice"))
                            .node();
                });
    }

    private Optional<Node> servers(Form form) {
        if (answers.get().isEmpty()) {
            return Optional.empty();
        }
        var checks = List.copyOf(answers.get().values());
        return Optional.of(
                new Form(form.messages(), new Lifetime())
                        .section(Phrase.of("connect.check.servers"))
                        .add(CheckList.of(form.messages(), checks))
                        .node());
    }

    @Override
    protected boolean isComplete() {
        return usable(token.get()).isPresent();
    }

    /// Checks the certificates at all of the token's addresses in parallel.
    @Override
    protected void finish() {
        asking.close();
        asking = new Lifetime();
        answers.set(Map.of());
        usable(token.get()).ifPresent(read -> read.addresses().forEach(one -> ask(one, read)));
    }

    private void ask(String address, TokenReading.Usable read) {
        var name = Phrase.verbatim(address);
        answer(address, new Check(Mark.RUNNING, name, Phrase.of("connect.check.asking")));
        tasks.start(
                "ask " + address,
                asking,
                () -> presentedBy(address, read),
                presented ->
                        answer(
                                address,
                                presented.equals(read.fingerprint())
                                        ? new Check(
                                                Mark.DONE, name, Phrase.of("connect.check.right"))
                                        : new Check(
                                                Mark.FAILED,
                                                Phrase.of("connect.check.other.advice", address),
                                                Phrase.of("connect.check.other"))),
                failure -> answer(address, new Check(Mark.FAILED, said(address, failure))));
    }

    /// Asks along the route that is saved for the token's cluster, if any. Blocks.
    private Fingerprint presentedBy(String address, TokenReading.Usable read) {
        var endpoints =
                read.addresses().stream()
                        .flatMap(one -> HostAddress.tryParse(one).stream())
                        .map(one -> Endpoint.parse(one.toString()))
                        .toList();
        var asked = Endpoint.parse(HostAddress.parse(address).toString());
        var cluster =
                new SavedConnection(
                        address,
                        endpoints,
                        Optional.of(read.fingerprint()),
                        new IdentityChoice.Own(),
                        "");
        return Fingerprint.of(connector.presentedBy(cluster, asked, SHORT));
    }

    private static Phrase said(String address, Throwable failure) {
        return failure instanceof ClientException met
                ? new Phrase.Told(
                        messages -> new OpeningTexts(messages).briefly(address, Trouble.of(met)))
                : new Phrase.Joined(
                        ": ", List.of(Phrase.verbatim(address), ErrorTexts.of(failure)));
    }

    private void answer(String address, Check answer) {
        var all = new LinkedHashMap<>(answers.get());
        all.put(address, answer);
        answers.set(all);
    }

    @Override
    public void close() {
        asking.close();
        super.close();
    }
}
