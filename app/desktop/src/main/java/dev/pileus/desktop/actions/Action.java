package dev.pileus.desktop.actions;

import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import org.kordamp.ikonli.Ikon;

/// A user command, offered in menus, the inspector and the command palette.
///
/// @param id unique, e.g. `member.evacuate`
/// @param title a verb, e.g. "Evacuate…"; ends with an ellipsis if a dialog follows
/// @param danger whether it is destructive, and therefore drawn red
/// @param keys the shortcut, active while a matching entity is selected; for [Entity.Console] and
///   [Entity.Cluster] it is active in the whole window
/// @param offered whether it currently applies to an entity
/// @param hindrance gives the reason, in one sentence, why it is offered but currently disabled
/// @param run performs it; to be called only while there is no hindrance
/// @param section its place in menus; destructive actions come last in any case
/// @param need replaces the default of [#refusal]
public record Action(
        String id,
        Phrase title,
        Ikon icon,
        boolean danger,
        Optional<KeyCombination> keys,
        Predicate<Subject> offered,
        Function<Subject, Optional<Phrase>> hindrance,
        Consumer<Subject> run,
        Section section,
        Optional<Need> need) {
    /// A right, and what it is needed on, given the selection.
    public record Need(Right right, UnaryOperator<Subject> on) {}

    /// The sections of a menu, in display order.
    public enum Section {
        OPEN,
        POWER,
        /// Holds the main job of an entity, whose button has the accent colour.
        MAIN,
        CHANGE,
        /// A submenu of the ways to copy an entity or to take it elsewhere.
        TRANSFER,
        /// A submenu of rare changes.
        MORE,
        DESTROY,
        /// Marks an action that appears in no menu and is found only by the search.
        NONE
    }

    /// Returns a non-destructive action that has no shortcut and is never disabled.
    public static Action of(
            String id, Phrase title, Ikon icon, Predicate<Subject> offered, Consumer<Subject> run) {
        return new Action(
                id,
                title,
                icon,
                false,
                Optional.empty(),
                offered,
                _ -> Optional.empty(),
                run,
                Section.CHANGE,
                Optional.empty());
    }

    /// Returns a copy that is placed in another menu section.
    public Action in(Section other) {
        return new Action(id, title, icon, danger, keys, offered, hindrance, run, other, need);
    }

    /// Returns a copy that is marked as destructive.
    public Action dangerous() {
        return new Action(id, title, icon, true, keys, offered, hindrance, run, section, need);
    }

    /// Returns a copy with a keyboard shortcut, e.g. `Shortcut+N`.
    public Action on(String combination) {
        var combo = Optional.of(KeyCombination.valueOf(combination));
        return new Action(id, title, icon, danger, combo, offered, hindrance, run, section, need);
    }

    /// Returns a copy whose shortcut is the key that types a character, in any keyboard layout.
    public Action onCharacter(String typed) {
        var combo = Optional.<KeyCombination>of(new TypedKey(typed));
        return new Action(id, title, icon, danger, combo, offered, hindrance, run, section, need);
    }

    private static final class TypedKey extends KeyCombination {
        private final String typed;

        TypedKey(String typed) {
            this.typed = typed;
        }

        @Override
        public boolean match(KeyEvent event) {
            return !event.isShortcutDown() && event.getText().equals(typed);
        }

        @Override
        public String getName() {
            return typed;
        }

        @Override
        public String getDisplayText() {
            return typed;
        }
    }

    /// Returns a copy that is disabled while `reason` yields a value. Replaces any earlier
    /// condition for disabling it.
    public Action unless(Function<Subject, Optional<Phrase>> reason) {
        return new Action(id, title, icon, danger, keys, offered, reason, run, section, need);
    }

    /// Returns a copy that needs this right on the selection.
    public Action needs(Right right) {
        return needs(right, UnaryOperator.identity());
    }

    /// Returns a copy that needs a right on another subject, such as the one that it creates.
    public Action needs(Right right, UnaryOperator<Subject> on) {
        var other = Optional.of(new Need(right, on));
        return new Action(id, title, icon, danger, keys, offered, hindrance, run, section, other);
    }

    /// Returns the right that the client lacks. Unless [#needs] says otherwise, a destructive
    /// action deletes the selection, one in [Section#OPEN] only reads it, and any other edits it.
    Optional<Phrase> refusal(Subject entity, ClusterImage image) {
        var usual = danger ? Right.DELETE : section == Section.OPEN ? Right.NONE : Right.EDIT;
        var needed = need.orElseGet(() -> new Need(usual, UnaryOperator.identity()));
        return needed.right().refusal(needed.on().apply(entity), image).map(Remark::headline);
    }

    /// Returns why the action is currently disabled for an entity; empty if it is enabled.
    public Optional<Phrase> hindrance(Subject entity) {
        return hindrance.apply(entity);
    }
}
