package dev.pileus.desktop.resources.edits;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.shell.Content;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.Right;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.instances.forms.YamlTyping;
import dev.pileus.model.members.ConfigDocuments;
import dev.pileus.model.members.MemberEdit;
import dev.pileus.model.members.MemberRequest;
import dev.pileus.model.members.RoleGuard;
import dev.pileus.model.resources.edits.ConfigDraft;
import dev.pileus.model.resources.edits.SharedEdit;
import dev.pileus.model.resources.edits.YamlDocument;
import dev.pileus.model.resources.edits.YamlDocument.MalformedException;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;

/// Edits the configuration of a member or other entity without a form as YAML, in the inspector or
/// enlarged to the whole window. After a concurrent change both versions are shown. Unsent edits
/// are restored when the editor is reopened.
public final class ConfigEditor implements Content {
    private static final Phrase NO_REMARK = Phrase.verbatim("");
    private static final Phrase IN_USE = Phrase.of("config.shared.planned");

    private final Subject entity;
    private final YamlDocument<?> document;
    private final ClusterContext context;
    private final ObjectProperty<State> state =
            new SimpleObjectProperty<>(State.saved(ConfigDraft.EMPTY, NO_REMARK));

    /// The state of the YAML editor: the draft, its status message, and whether it can be applied
    /// or is being sent.
    ///
    /// @param isFault whether the remark reports an error
    record State(
            ConfigDraft draft, Phrase remark, boolean isFault, boolean canApply, boolean sending) {
        static State saved(ConfigDraft draft, Phrase remark) {
            return new State(draft, remark, false, false, false);
        }
    }

    /// Creates a YAML editor for an entity's configuration.
    ///
    /// @param entity must have a [#document]
    ConfigEditor(Subject entity, ClusterContext context) {
        this.entity = entity;
        this.document = document(entity, context, Consent.NONE).orElseThrow();
        this.context = context;
    }

    /// Returns the entity's editable YAML document, if it has one. Writes to it are planned against
    /// the cluster state at the time of this call.
    static Optional<YamlDocument<?>> document(
            Subject entity, ClusterContext context, Consent consent) {
        var image = context.image();
        var runner = PlanRunner.of(context.connection());
        return ConfigDocuments.ofSubject(
                entity,
                context.server(),
                change -> {
                    var plan = Planner.plan(change, PlanFacts.of(image, context.remote()));
                    if (plan instanceof SharedEdit) {
                        throw new InUseException(change);
                    }
                    runner.runOrThrow(plan, consent);
                });
    }

    /// Thrown instead of saving a resource that instances use, whose edit runs as a plan.
    private static final class InUseException extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final transient PlanRequest change;

        InUseException(PlanRequest change) {
            super(change.subject().name() + " is in use");
            this.change = change;
        }
    }

    @Override
    public Node open(Messages messages, Lifetime lifetime) {
        if (!isChanged()) {
            reload(lifetime);
            state.set(State.saved(ConfigDraft.EMPTY, NO_REMARK));
        }
        return new ConfigPage(this, messages, lifetime).inInspector(this::enlarge);
    }

    ObservableValue<State> state() {
        return state;
    }

    boolean isChanged() {
        return draft().isChanged();
    }

    /// Returns the confirmation that the user must tick before changing a production cluster; empty
    /// for other clusters.
    Optional<Phrase> question() {
        return context.plans().productionQuestion();
    }

    /// Returns why the client may not save; follows changes of its rights.
    ObservableValue<Optional<Phrase>> refusal() {
        return context.cluster().image().map(_ -> context.refusal(Right.EDIT, entity));
    }

    /// Validates the YAML text and stores it in the draft; runs on every edit.
    void edit(String text) {
        var edited = draft().withText(text);
        try {
            document.parse(text);
            state.set(new State(edited, NO_REMARK, false, edited.isChanged(), false));
        } catch (MalformedException malformed) {
            var remark = YamlTyping.explain(text, malformed.line(), malformed.fault());
            state.set(new State(edited, remark, true, false, false));
        }
    }

    /// Shows the result of a planned edit or of its undo, unless that would discard unsent text.
    void applied(SharedEdit edit) {
        if (!isChanged() || (!edit.isPartial() && state.get().remark().equals(IN_USE))) {
            reload(context.lifetime(), edit.isPartial() ? NO_REMARK : Phrase.of("config.applied"));
        }
    }

    void reload(Lifetime page) {
        reload(page, NO_REMARK);
    }

    private void reload(Lifetime page, Phrase remark) {
        var before = draft();
        context.tasks()
                .start(
                        "read a configuration",
                        page,
                        () -> before.reload(document),
                        newest -> state.set(State.saved(newest, remark)),
                        failure -> failed("config.unread", failure, state.get().canApply()));
    }

    /// Sends the edited YAML to the server in the background. Closing the editor does not cancel
    /// this.
    ///
    /// @param agreed whether the user has ticked the [#question]
    void apply(boolean agreed) {
        var consent = agreed ? Consent.NONE.onProduction() : Consent.NONE;
        var target = document(entity, context, consent).orElseThrow();
        var sent = draft();
        state.set(new State(sent, Phrase.of("config.applying"), false, false, true));
        context.start(
                "write a configuration",
                () -> sent.apply(target),
                this::answered,
                failure -> {
                    if (failure instanceof RoleGuard.PlanNeededException needed) {
                        plan(sent, needed.change());
                    } else if (failure instanceof InUseException used) {
                        state.set(new State(sent, IN_USE, false, true, false));
                        context.plans().run(used.change);
                    } else {
                        failed("config.failed", failure, true);
                    }
                });
    }

    /// Applies a member edit through a change plan. The edited YAML is kept until the cluster shows
    /// the change, since the plan may be cancelled or fail.
    private void plan(ConfigDraft sent, MemberEdit.Change change) {
        state.set(new State(sent, Phrase.of("config.planned"), false, true, false));
        var watch = context.lifetime().child();
        var edits = state.subscribe((_, _) -> watch.close());
        var images =
                context.cluster()
                        .image()
                        .subscribe((_, image) -> {
                            if (change.isMadeIn(image)) {
                                watch.close();
                                reload(context.lifetime());
                            }
                        });
        watch.atEnd(edits.and(images)::unsubscribe);
        context.plans().run(new MemberRequest.Edit(List.of(change)));
    }

    private void answered(ConfigDraft newest) {
        state.set(
                newest.isConflict()
                        ? new State(
                                newest,
                                Phrase.of("config.conflict"),
                                true,
                                newest.isChanged(),
                                false)
                        : State.saved(newest, Phrase.of("config.applied")));
    }

    private void failed(String key, Throwable failure, boolean canApply) {
        var remark = Phrase.of(key, StepPlan.FailedException.wordsOf(failure));
        state.set(new State(draft(), remark, true, canApply, false));
    }

    private void enlarge() {
        var dialog = context.shell().dialog();
        Content large =
                (messages, lifetime) -> {
                    Runnable close = () -> dialog.set(Optional.empty());
                    // Closes the dialog when the connection ends, so that it does not stay open
                    // over another cluster.
                    var connection = context.lifetime().child();
                    connection.atEnd(() -> {
                        if (!lifetime.hasEnded()) {
                            close.run();
                        }
                    });
                    lifetime.atEnd(connection::close);
                    return new ConfigPage(this, messages, lifetime).inDialog(entity.name(), close);
                };
        dialog.set(Optional.of(large));
    }

    private ConfigDraft draft() {
        return state.get().draft();
    }

    /// Configuration as it is typed into a form: `KEY=VALUE`, one to a line.
    public static final class ConfigLines {
        private ConfigLines() {}

        /// Formats a configuration as one `KEY=VALUE` line per entry.
        public static String write(Map<String, String> config) {
            return config.entrySet().stream()
                    .map(entry -> entry.getKey() + "=" + entry.getValue())
                    .collect(Collectors.joining("\n"));
        }

        /// Parses a configuration from `KEY=VALUE` lines, keeping their order. Skips malformed
        /// lines and those with a blank value.
        public static Map<String, String> read(String text) {
            var config = readWithEmpty(text);
            config.values().removeIf(String::isEmpty);
            return config;
        }

        /// Works as [#read], and keeps the keys with a blank value.
        public static Map<String, String> readWithEmpty(String text) {
            var config = new LinkedHashMap<String, String>();
            for (var line : text.lines().toList()) {
                int equals = line.indexOf('=');
                if (equals > 0) {
                    config.put(
                            line.substring(0, equals).strip(), line.substring(equals + 1).strip());
                }
            }
            return config;
        }

        /// Returns the first non-blank line that is not of the form `KEY=VALUE`.
        public static Optional<String> firstWrong(String text) {
            return text.lines()
                    .filter(line -> !line.isBlank() && line.indexOf('=') < 1)
                    .findFirst();
        }
    }
}
