package dev.pileus.model.change;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// One thing that a change does to users. Sentences are made from effects last, and plan files do
/// not hold them.
///
/// @param certain false if the effect only may occur; its cause then says what is unknown
/// @param grounds the plan's cautions that say the same at length. The user consents to them, plan
///   files hold them, and the briefing folds them behind the effect's line
/// @param destroyed the lost data that a backup may hold, whose age the briefing then shows
public record Effect(
        Kind kind,
        boolean certain,
        Affected subject,
        Cause cause,
        List<Remark> grounds,
        List<DataIdentity> destroyed,
        Optional<Remedy> remedy) {

    public static final Comparator<Tone> WORST_TONE_FIRST =
            Comparator.comparingInt(
                    List.of(Tone.DANGER, Tone.CAUTION, Tone.ACCENT, Tone.NEUTRAL, Tone.OK)
                            ::indexOf);

    public Effect {
        grounds = List.copyOf(grounds);
        destroyed = List.copyOf(destroyed);
    }

    /// The kinds of effects, the worst first.
    public enum Kind {
        DATA_LOST(Tone.DANGER),
        DATA_CHANGED(Tone.CAUTION),
        /// Down until an administrator acts.
        DOWN(Tone.DANGER),
        DOWN_UNTIL_RESTORE(Tone.CAUTION),
        /// Keeps running, but some of its connections no longer pass.
        LESS_TRAFFIC(Tone.CAUTION),
        /// Interrupted, and back when the plan ends.
        RESTARTS(Tone.ACCENT),
        LESS_MARGIN(Tone.CAUTION),
        NOTE(Tone.NEUTRAL);

        private final Tone tone;

        Kind(Tone tone) {
            this.tone = tone;
        }

        public boolean concernsData() {
            return this == DATA_LOST || this == DATA_CHANGED;
        }

        /// Returns whether data is lost or changed, or something stays down or limited.
        public boolean isLasting() {
            return compareTo(RESTARTS) < 0;
        }
    }

    /// What happens to the subject, and why. Effects with equal causes share a line.
    ///
    /// @param statement the key of a message whose arguments are the subjects' names and their
    ///   number; an effect that is not certain uses that key with the suffix `.may`
    /// @param reason one short sentence that suits one subject and several; may be empty
    /// @param background shown on request; unlike a ground, it needs no consent
    public record Cause(String statement, Phrase reason, Optional<Remark> background) {}

    /// A request that avoids or ends an effect.
    ///
    /// @param title the text of its button
    public record Remedy(Phrase title, PlanRequest request) {}

    /// Returns a certain effect, with the statement of its [Cause].
    public static Effect of(Kind kind, Affected subject, String statement) {
        var cause = new Cause(statement, Phrase.verbatim(""), Optional.empty());
        return new Effect(kind, true, subject, cause, List.of(), List.of(), Optional.empty());
    }

    public static Effect deleted(Affected subject) {
        return of(Kind.DATA_LOST, subject, "effect.deleted");
    }

    /// Returns the deletion of settings, which loses no data.
    public static Effect deletedDefinition(String name) {
        return of(Kind.NOTE, Affected.Type.DEFINITION.named(name), "effect.deleted");
    }

    public static Effect overwritten(Affected subject) {
        return of(Kind.DATA_LOST, subject, "effect.overwritten");
    }

    public static Effect reverted(Affected subject) {
        return of(Kind.DATA_LOST, subject, "effect.reverted");
    }

    /// Returns the possible loss of whatever is still stored in a pool or on a member.
    public static Effect remains(Affected place) {
        return of(Kind.DATA_LOST, place, "effect.remains").certainIf(false);
    }

    public static Effect stopped(Affected subject) {
        return of(Kind.DOWN, subject, "effect.stopped");
    }

    /// Returns that a client of the API loses its access.
    public static Effect cutOff(String client) {
        return of(Kind.DOWN, Affected.Type.CLIENT.named(client), "effect.cutOff");
    }

    public static Effect restarts(Affected subject) {
        return of(Kind.RESTARTS, subject, "effect.restarts");
    }

    public Effect certainIf(boolean known) {
        return new Effect(kind, known, subject, cause, grounds, destroyed, remedy);
    }

    public Effect because(Phrase reason) {
        var explained = new Cause(cause.statement(), reason, cause.background());
        return new Effect(kind, certain, subject, explained, grounds, destroyed, remedy);
    }

    public Effect withBackground(Remark remark) {
        var explained = new Cause(cause.statement(), cause.reason(), Optional.of(remark));
        return new Effect(kind, certain, subject, explained, grounds, destroyed, remedy);
    }

    public Effect destroying(List<DataIdentity> data) {
        return new Effect(kind, certain, subject, cause, grounds, data, remedy);
    }

    /// Names an instance as the lost data, unless it is gone already.
    public Effect destroying(InstanceKey instance, ClusterImage image) {
        return destroying(DataIdentity.of(List.of(instance), image));
    }

    public Effect withGrounds(List<Remark> remarks) {
        return new Effect(kind, certain, subject, cause, remarks, destroyed, remedy);
    }

    public Effect withRemedy(Phrase title, PlanRequest request) {
        var offered = Optional.of(new Remedy(title, request));
        return new Effect(kind, certain, subject, cause, grounds, destroyed, offered);
    }

    /// Returns the cautions of effects in their order, each once.
    public static List<Remark> cautions(List<Effect> effects) {
        return effects.stream().flatMap(effect -> effect.grounds.stream()).distinct().toList();
    }

    /// Returns the data that effects destroy in their order, each once.
    public static List<DataIdentity> destroyedBy(List<Effect> effects) {
        return effects.stream().flatMap(effect -> effect.destroyed.stream()).distinct().toList();
    }

    /// Returns what is folded behind the effect's line.
    public List<Remark> details() {
        return Stream.concat(grounds.stream(), cause.background().stream()).toList();
    }

    /// Returns the colour, which is never milder than that of a warning among the details. An
    /// outage that only may occur is amber; a possible loss stays red.
    public Tone tone() {
        var own = kind == Kind.DOWN && !certain ? Tone.CAUTION : kind.tone;
        return Stream.concat(Stream.of(own), details().stream().map(Remark::tone))
                .min(WORST_TONE_FIRST)
                .orElseThrow();
    }
}
