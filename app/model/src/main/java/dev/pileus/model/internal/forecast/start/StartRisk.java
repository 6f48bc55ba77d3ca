package dev.pileus.model.internal.forecast.start;

import dev.pileus.api.Json;
import dev.pileus.model.plan.Caution;
import dev.pileus.model.plan.Doubt;
import dev.pileus.model.plan.Plan;
import dev.pileus.model.store.InstanceKey;
import dev.pileus.model.store.UnreadPart;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;

/// A reason why instances will not, or may not, run on their targets.
///
/// The released [Caution] and [Doubt] cannot gain a case, so a plan holds each risk as a
/// [Caution.Uncertain] with one [Doubt.Unread], whose reason is the risk in JSON.
///
/// @param targets the members on which the cause applies
public record StartRisk(Cause cause, List<InstanceKey> instances, List<String> targets) {
    private static final String PREFIX = "Start at risk: ";
    private static final String UNREAD_STATUS = "plan.start.statusUnread";
    private static final int NAMED = 6;

    public StartRisk {
        instances = List.copyOf(instances);
        targets = List.copyOf(targets);
    }

    /// How sure a failure is, the surest first.
    public enum Likelihood {
        CERTAIN,
        /// It depends on the choice of the target, an estimate, or a fact that the API hides.
        POSSIBLE,
        /// The evidence has not been read; a later reading may bring it.
        UNREAD
    }

    /// The step that fails. After a failed copy the instance is still on its source.
    public enum Stage {
        COPY,
        START
    }

    /// What a check has found. Holds no measured figure, so that a saved plan stays valid.
    ///
    /// @param textKey of a message whose argument is the subject
    /// @param subject the pool, network, device or key concerned; may be empty
    public record Cause(Likelihood likelihood, Stage stage, String textKey, String subject) {
        static Cause certain(String textKey, String subject) {
            return new Cause(Likelihood.CERTAIN, Stage.START, textKey, subject);
        }

        static Cause possible(String textKey, String subject) {
            return new Cause(Likelihood.POSSIBLE, Stage.START, textKey, subject);
        }

        static Cause unread(String textKey, String subject) {
            return new Cause(Likelihood.UNREAD, Stage.START, textKey, subject);
        }

        /// Returns the cause for a member that has a warning, or has failed to tell a status.
        static Cause unreadStatus(String subject) {
            return unread(UNREAD_STATUS, subject);
        }

        /// Returns whether something points to a fault, unlike figures that are merely not read
        /// yet.
        boolean suggestsFault() {
            return likelihood != Likelihood.UNREAD || textKey.equals(UNREAD_STATUS);
        }

        Cause duringCopy() {
            return new Cause(likelihood, Stage.COPY, textKey, subject);
        }

        Cause doubted() {
            return likelihood == Likelihood.CERTAIN
                    ? new Cause(Likelihood.POSSIBLE, stage, textKey, subject)
                    : this;
        }
    }

    public static List<StartRisk> in(Plan plan) {
        return plan.cautions().stream().flatMap(one -> of(one).stream()).toList();
    }

    /// Returns the risk for which a caution stands; empty for any other caution.
    public static Optional<StartRisk> of(Caution caution) {
        return caution instanceof Caution.Uncertain(var doubts) && doubts.size() == 1
                ? of(doubts.getFirst())
                : Optional.empty();
    }

    /// Returns the risk for which a doubt stands; empty for any other doubt.
    public static Optional<StartRisk> of(Doubt doubt) {
        if (!(doubt instanceof Doubt.Unread(var part)) || !part.reason().startsWith(PREFIX)) {
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(
                    Json.mapper()
                            .readValue(part.reason().substring(PREFIX.length()), StartRisk.class));
        } catch (JacksonException serverText) {
            return Optional.empty();
        }
    }

    public Doubt doubt() {
        return new Doubt.Unread(
                new UnreadPart(
                        UnreadPart.Part.INSTANCES,
                        PREFIX + Json.mapper().writeValueAsString(this)));
    }

    public Caution caution() {
        return new Caution.Uncertain(List.of(doubt()));
    }

    public boolean isCertain() {
        return cause.likelihood() == Likelihood.CERTAIN;
    }

    /// Returns whether the risk is only that a host's device cannot be seen through the API.
    public boolean concernsUnseenDevice() {
        return cause.textKey().equals(HostDeviceCheck.UNSEEN);
    }

    public Remark remark() {
        boolean copy = cause.stage() == Stage.COPY;
        var headline =
                switch (cause.likelihood()) {
                    case CERTAIN -> copy ? "plan.start.copyFails" : "plan.start.fails";
                    case POSSIBLE -> copy ? "plan.start.copyMayFail" : "plan.start.mayFail";
                    case UNREAD -> "plan.start.unread";
                };
        var names =
                Phrase.firstOf(instances.stream().map(InstanceKey::title).toList(), NAMED, ", ");
        var members = Phrase.firstOf(targets, NAMED, ", ");
        return new Remark(
                isCertain() ? Tone.DANGER : Tone.CAUTION,
                Phrase.of(headline, names, members),
                Phrase.of(cause.textKey(), cause.subject()));
    }
}
