package dev.pileus.model.internal.forecast.start;

import dev.pileus.api.Json;
import dev.pileus.model.internal.state.ShutdownLimit;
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
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;

/// A reason why instances will not, or may not, run or serve on their targets.
///
/// The released [Caution] and [Doubt] cannot gain a case, so a plan holds each risk as a
/// [Caution.Uncertain] with one [Doubt.Unread], whose reason is the risk in JSON.
///
/// @param targets the members on which the cause applies
public record StartRisk(Cause cause, List<InstanceKey> instances, List<String> targets) {
    /// The text key of the risk that instances on one bridge no longer reach each other.
    public static final String NEIGHBOURS = "plan.outage.neighbours";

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
        START,
        /// The plan succeeds, but the instance or another one will not start the next time.
        NEXT_START,
        /// The instance runs, but does not serve as before.
        SERVICE,
        /// The plan succeeds, but concerns a rule that keeps replicas apart.
        REPLICAS
    }

    /// What a check has found. Holds no measured figure, so that a saved plan stays valid.
    ///
    /// @param textKey of a message whose argument is the subject
    /// @param subject the pool, network, device or key concerned; may be empty, or from
    ///   [#subject(String...)]
    public record Cause(Likelihood likelihood, Stage stage, String textKey, String subject) {
        /// Joins the arguments of a message that has several.
        static String subject(String... arguments) {
            return String.join("\t", arguments);
        }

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
            return !isOutage()
                    && (likelihood != Likelihood.UNREAD || textKey.equals(UNREAD_STATUS));
        }

        /// Returns whether the harm follows a plan that succeeds.
        boolean isOutage() {
            return stage != Stage.COPY && stage != Stage.START;
        }

        Cause atNextStart() {
            return new Cause(likelihood, Stage.NEXT_START, textKey, subject);
        }

        Cause inService() {
            return new Cause(likelihood, Stage.SERVICE, textKey, subject);
        }

        Cause duringCopy() {
            return isOutage() ? this : new Cause(likelihood, Stage.COPY, textKey, subject);
        }

        Cause doubted() {
            return likelihood == Likelihood.CERTAIN
                    ? new Cause(Likelihood.POSSIBLE, stage, textKey, subject)
                    : this;
        }
    }

    /// Returns a statement about the replicas of a service.
    ///
    /// @param textKey of a headline with the instances, the members and the service; its key under
    ///   `replicas.detail` has the service
    public static StartRisk ofReplicas(
            String textKey, String service, List<InstanceKey> instances, List<String> members) {
        return new StartRisk(
                new Cause(Likelihood.POSSIBLE, Stage.REPLICAS, textKey, service),
                instances,
                members);
    }

    /// Returns the risks that a copy or a start of the plan fails.
    public static List<StartRisk> in(Plan plan) {
        return all(plan).filter(one -> !one.cause.isOutage()).toList();
    }

    /// Returns what breaks although the plan succeeds.
    public static List<StartRisk> outagesIn(Plan plan) {
        return all(plan).filter(one -> one.cause.isOutage()).toList();
    }

    private static Stream<StartRisk> all(Plan plan) {
        return plan.cautions().stream().flatMap(one -> of(one).stream());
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

    /// Returns whether a copy or a start is certain to fail.
    public boolean isCertain() {
        return cause.likelihood() == Likelihood.CERTAIN && !cause.isOutage();
    }

    /// Returns whether the risk is only that a host's device cannot be seen through the API.
    public boolean concernsUnseenDevice() {
        return cause.textKey().equals(HostDeviceCheck.UNSEEN);
    }

    public Remark remark() {
        if (cause.textKey().equals(ReplicaMove.SHUTDOWN)) {
            return ShutdownLimit.remark(instances, Integer.parseInt(cause.subject()), true);
        }
        var headline =
                switch (cause.stage()) {
                    case COPY ->
                            worded(
                                    "plan.start.copyFails",
                                    "plan.start.copyMayFail",
                                    "plan.start.unread");
                    case START ->
                            worded("plan.start.fails", "plan.start.mayFail", "plan.start.unread");
                    case REPLICAS -> cause.textKey();
                    case NEXT_START -> "plan.outage.nextStart";
                    case SERVICE ->
                            worded(
                                    "plan.outage.certain",
                                    "plan.outage.possible",
                                    "plan.outage.unread");
                };
        var names =
                Phrase.firstOf(instances.stream().map(InstanceKey::title).toList(), NAMED, ", ");
        var members = Phrase.firstOf(targets, NAMED, ", ");
        if (cause.stage() == Stage.REPLICAS) {
            var name = headline.substring(headline.indexOf('.') + 1);
            return new Remark(
                    ReplicaMove.isNote(this) ? Tone.NEUTRAL : Tone.CAUTION,
                    Phrase.of(headline, names, members, cause.subject()),
                    Phrase.of("replicas.detail." + name, cause.subject()));
        }
        return new Remark(
                isCertain() ? Tone.DANGER : Tone.CAUTION,
                Phrase.of(headline, names, members),
                Phrase.of(cause.textKey(), (Object[]) cause.subject().split("\t", -1)));
    }

    private String worded(String certain, String possible, String unread) {
        return switch (cause.likelihood()) {
            case CERTAIN -> certain;
            case POSSIBLE -> possible;
            case UNREAD -> unread;
        };
    }
}
