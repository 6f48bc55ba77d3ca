package dev.pileus.desktop.settings;

import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.model.settings.access.AccessRequest;
import dev.pileus.model.settings.access.ClientScope;
import dev.pileus.model.settings.access.TrustTokenPlan;
import dev.pileus.model.settings.access.TrustedClient;
import dev.pileus.model.text.NaturalOrder;
import dev.pileus.model.text.Phrase;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// Asks which projects a client may use and, for a new token, the client's name.
final class ScopeWorkflow extends FormWorkflow {

    private final ClusterContext context;

    /// The current project restrictions of the client being edited; empty when a new trust token is
    /// issued.
    private final Optional<ClientScope> present;

    private final BiConsumer<String, ClientScope> finished;
    private final StringProperty name = new SimpleStringProperty("");
    private final ObjectProperty<Boolean> restricted;
    private final Map<String, BooleanProperty> projects = new LinkedHashMap<>();

    private ScopeWorkflow(
            ClusterContext context,
            Phrase title,
            Optional<ClientScope> present,
            BiConsumer<String, ClientScope> finished) {
        super(context.tasks(), title, Phrase.of("settings.review"));
        this.context = context;
        this.present = present;
        this.finished = finished;
        var scope = present.orElse(ClientScope.FULL);
        restricted = new SimpleObjectProperty<>(scope.restricted());
        Stream.concat(
                        context.image().definitions().projectNames().stream(),
                        scope.projects().stream())
                .sorted(NaturalOrder.IGNORING_CASE)
                .forEach(project ->
                        projects.put(
                                project,
                                new SimpleBooleanProperty(scope.projects().contains(project))));
        watch(List.of(name, restricted));
        watch(List.copyOf(projects.values()));
    }

    static ScopeWorkflow forToken(
            ClusterContext context, Consumer<AccessRequest.IssueToken> finished) {
        return new ScopeWorkflow(
                context,
                Phrase.of("access.form.token"),
                Optional.empty(),
                (name, scope) -> finished.accept(new AccessRequest.IssueToken(name, scope)));
    }

    static ScopeWorkflow forClient(
            ClusterContext context, TrustedClient client, Consumer<ClientScope> finished) {
        return new ScopeWorkflow(
                context,
                Phrase.of("access.restrict.title", client.name()),
                Optional.of(ClientScope.of(client.entry())),
                (_, scope) -> finished.accept(scope));
    }

    @Override
    protected void fill(Form form) {
        if (present.isEmpty()) {
            form.section(Phrase.of("access.form.name"))
                    .text("access-name", name, Phrase.verbatim(""))
                    .fault(() -> nameProblem().filter(_ -> !name.get().isBlank()), name);
        }
        var ticks = form.part().ticks("access-project", projects).node();
        form.section(Phrase.of("access.column.rights"))
                .options(
                        restricted,
                        List.of(
                                new Form.Option<>(
                                        false,
                                        "access-full",
                                        Phrase.of("access.form.full"),
                                        Phrase.of("access.form.full.hint")),
                                new Form.Option<>(
                                        true,
                                        "access-restricted",
                                        Phrase.of("access.form.restricted"),
                                        Phrase.of("access.form.restricted.hint"))))
                .changing(
                        "access-projects",
                        () -> restricted.get() ? Optional.of(ticks) : Optional.empty(),
                        restricted);
        if (present.isEmpty()) {
            form.section(Phrase.of("access.expiry"))
                    .note(
                            Phrase.of(
                                    "access.form.expiry",
                                    TrustTokenPlan.validity(context.image())));
        }
    }

    private Optional<Phrase> nameProblem() {
        return TrustTokenPlan.checkName(context.image(), name.get().strip());
    }

    private ClientScope scope() {
        return new ClientScope(restricted.get(), Form.ticked(projects));
    }

    @Override
    protected boolean isComplete() {
        var scope = scope();
        return (!scope.restricted() || !scope.projects().isEmpty())
                && present.map(before -> !before.equals(scope))
                        .orElseGet(() -> nameProblem().isEmpty());
    }

    @Override
    protected void finish() {
        finished.accept(name.get().strip(), scope());
    }
}
