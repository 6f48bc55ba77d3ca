package dev.pileus.model.forecast.start;

import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.function.Predicate;

/// A reason why instances will not, or may not, run or serve on their targets.
///
/// @param targets the members on which the cause applies
public record StartRisk(Cause cause, List<InstanceKey> instances, List<String> targets) {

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
    /// @param arguments those of the hazard's text, beginning with the pool, network, address or
    ///   device concerned
    public record Cause(Likelihood likelihood, Stage stage, Hazard hazard, List<String> arguments) {
        /// Returns the first argument.
        public String subject() {
            return arguments.getFirst();
        }

        public static Cause certain(Hazard hazard, String... arguments) {
            return new Cause(Likelihood.CERTAIN, Stage.START, hazard, List.of(arguments));
        }

        static Cause possible(Hazard hazard, String... arguments) {
            return new Cause(Likelihood.POSSIBLE, Stage.START, hazard, List.of(arguments));
        }

        static Cause unread(Hazard hazard, String... arguments) {
            return new Cause(Likelihood.UNREAD, Stage.START, hazard, List.of(arguments));
        }

        /// Returns whether something points to a fault, unlike figures that are merely not read
        /// yet.
        boolean suggestsFault() {
            return !isOutage()
                    && (likelihood != Likelihood.UNREAD || hazard == Hazard.STATUS_UNREAD);
        }

        /// Returns whether the harm follows a plan that succeeds.
        public boolean isOutage() {
            return stage != Stage.COPY && stage != Stage.START;
        }

        Cause atNextStart() {
            return new Cause(likelihood, Stage.NEXT_START, hazard, arguments);
        }

        Cause inService() {
            return new Cause(likelihood, Stage.SERVICE, hazard, arguments);
        }

        public Cause duringCopy() {
            return isOutage() ? this : new Cause(likelihood, Stage.COPY, hazard, arguments);
        }

        Cause doubted() {
            return likelihood == Likelihood.CERTAIN
                    ? new Cause(Likelihood.POSSIBLE, stage, hazard, arguments)
                    : this;
        }
    }

    /// Returns a statement about the replicas of a service.
    public static StartRisk ofReplicas(
            Hazard hazard, String service, List<InstanceKey> instances, List<String> members) {
        return new StartRisk(
                new Cause(Likelihood.POSSIBLE, Stage.REPLICAS, hazard, List.of(service)),
                instances,
                members);
    }

    /// Returns whether a copy or a start is certain to fail.
    public boolean isCertain() {
        return cause.likelihood() == Likelihood.CERTAIN && !cause.isOutage();
    }

    /// Returns whether the risk is an obstacle: a certain failure whose cause Health reports.
    public boolean isRefusal() {
        return isCertain() && Hazard.FINDINGS.contains(hazard());
    }

    /// Returns a test for whether one of the risks names a listen address.
    public static Predicate<String> announcing(List<StartRisk> risks) {
        return address -> risks.stream().anyMatch(risk -> risk.cause.arguments.contains(address));
    }

    public Hazard hazard() {
        return cause.hazard();
    }

    public Remark remark() {
        var headline =
                switch (cause.stage()) {
                    case COPY ->
                            worded(
                                    hazard() == Hazard.NO_WAY_BACK
                                            ? "plan.start.returnFails"
                                            : "plan.start.copyFails",
                                    "plan.start.copyMayFail",
                                    "plan.start.unread");
                    case START ->
                            worded("plan.start.fails", "plan.start.mayFail", "plan.start.unread");
                    case REPLICAS -> hazard().textKey();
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
                    Tone.CAUTION,
                    Phrase.of(headline, names, members, cause.subject()),
                    Phrase.of("replicas.detail." + name, cause.subject()));
        }
        return new Remark(
                isCertain() ? Tone.DANGER : Tone.CAUTION,
                Phrase.of(headline, names, members),
                Phrase.of(hazard().textKey(), cause.arguments().toArray()));
    }

    private String worded(String certain, String possible, String unread) {
        return switch (cause.likelihood()) {
            case CERTAIN -> certain;
            case POSSIBLE -> possible;
            case UNREAD -> unread;
        };
    }
}
