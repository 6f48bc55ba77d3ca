package dev.pileus.desktop.settings;

import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.shell.CountBadge;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.settings.SettingChange;
import dev.pileus.model.settings.SettingRisks;
import dev.pileus.model.settings.SettingValues;
import dev.pileus.model.settings.SettingsDraft;
import dev.pileus.model.settings.SettingsPlan;
import dev.pileus.model.settings.SettingsRequest;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;

/// Holds the unsaved edits to server settings from all tabs, for as long as the cluster is open. An
/// empty value means that a key is unset. FX thread only.
public final class SettingsEditor {

    /// The value used in place of a member name for cluster-wide keys.
    static final String CLUSTER = "";

    private final ClusterContext context;
    private final ObjectProperty<State> state =
            new SimpleObjectProperty<>(new State(SettingsDraft.EMPTY, Map.of(), Map.of()));
    private final IntegerProperty writes = new SimpleIntegerProperty();
    private Optional<Outcome> lastOutcome;

    /// The unsaved edits to server settings, with the stored values and validation errors.
    ///
    /// @param configs the configuration stored on the server, by member, as far as it has been read
    /// @param refusals why the edited values of keys must not be sent, by key
    record State(
            SettingsDraft draft,
            Map<String, Map<String, String>> configs,
            Map<String, Phrase> refusals) {

        String stored(String member, String key) {
            return configs.getOrDefault(member, Map.of()).getOrDefault(key, "");
        }

        String value(String member, String key) {
            return draft.find(member, key)
                    .map(SettingChange::after)
                    .orElseGet(() -> stored(member, key));
        }

        Optional<Phrase> problem(SettingChange edit) {
            return SettingValues.problem(edit.key(), edit.after())
                    .or(() -> Optional.ofNullable(refusals.get(edit.key())));
        }

        /// Returns the edits whose key was changed on the server after the edit began.
        List<SettingChange> conflicts() {
            return draft.changes().stream()
                    .filter(edit ->
                            edit.conflictsWith(configs.getOrDefault(edit.member(), Map.of())))
                    .toList();
        }

        CountBadge badge() {
            return draft.changes().isEmpty()
                    ? CountBadge.NONE
                    : new CountBadge(draft.changes().size(), Tone.ACCENT);
        }
    }

    SettingsEditor(ClusterContext context) {
        this.context = context;
        lastOutcome = context.plans().lastOutcome(SettingsRequest.SUBJECT);
        var lifetime = context.lifetime();
        context.shell()
                .unfinished()
                .add(
                        Phrase.of("settings.unfinished"),
                        () -> !draft().changes().isEmpty(),
                        lifetime);
        lifetime.follow(context.cluster().image(), this::follow);
        lifetime.follow(context.shell().notices(), this::dropSent);
    }

    /// Returns the edited value of a cluster-wide key, or the stored one while it is not edited. It
    /// also changes when the user discards the edits.
    public ObservableValue<String> value(String key) {
        return state.map(now -> now.value(CLUSTER, key));
    }

    /// Records an edit of a cluster-wide key. The Review button submits it together with the edits
    /// of the other tabs.
    public void set(String key, String value) {
        set(CLUSTER, key, value);
    }

    /// Disables the Review button while a key's edited value has a problem, such as a syntax error.
    ///
    /// @param problem one sentence; empty when the value is valid again
    public void refuse(String key, Optional<Phrase> problem) {
        var now = state.get();
        var refusals = new HashMap<>(now.refusals());
        problem.ifPresentOrElse(why -> refusals.put(key, why), () -> refusals.remove(key));
        update(new State(now.draft(), now.configs(), refusals));
    }

    void set(String member, String key, String value) {
        edit(draft().with(member, key, state.get().stored(member, key), value));
    }

    ObservableValue<State> state() {
        return state;
    }

    /// Returns a counter that increases whenever settings were sent, after which member
    /// configurations must be reloaded.
    ObservableValue<Number> writes() {
        return writes;
    }

    SettingRisks risks() {
        return new SettingRisks(context.image(), draft().changes());
    }

    /// Records a member's configuration as read from the server, and drops the edits that it
    /// already contains.
    void read(String member, Map<String, String> config) {
        var now = state.get();
        var configs = new HashMap<>(now.configs());
        configs.put(member, config);
        update(new State(now.draft().settled(member, config), configs, now.refusals()));
    }

    /// Resolves a conflict in favour of the user's edit, which will overwrite the value stored
    /// after the edit began.
    void keep(SettingChange edit) {
        edit(draft().rebased(edit, state.get().stored(edit.member(), edit.key())));
    }

    void drop(SettingChange edit) {
        edit(draft().without(edit::equals));
    }

    void discard() {
        int count = draft().changes().size();
        context.shell()
                .unfinished()
                .beforeDiscarding(
                        Phrase.of("settings.discard.loss", count), () -> edit(SettingsDraft.EMPTY));
    }

    void review() {
        context.plans().propose(new SettingsRequest(draft().changes()));
    }

    private void follow(ClusterImage image) {
        if (image.isRead()) {
            read(CLUSTER, image.server().config());
        }
        dropSent();
    }

    /// Drops the edits that the last settings plan has sent. Comparing values is not enough, since
    /// the server may report them differently, e.g. masked.
    private void dropSent() {
        var outcome = context.plans().lastOutcome(SettingsRequest.SUBJECT);
        if (outcome.isPresent() && !outcome.equals(lastOutcome)) {
            lastOutcome = outcome;
            edit(draft().without(SettingsPlan.sent(outcome.get())::contains));
            writes.set(writes.get() + 1);
        }
    }

    private SettingsDraft draft() {
        return state.get().draft();
    }

    private void edit(SettingsDraft draft) {
        update(new State(draft, state.get().configs(), state.get().refusals()));
    }

    private void update(State next) {
        if (!next.equals(state.get())) {
            state.set(next);
        }
    }
}
