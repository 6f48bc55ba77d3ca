package dev.pileus.model.health.checks;

import dev.pileus.api.Instance;
import dev.pileus.api.StatusCode;
import dev.pileus.api.Warning;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.IdentityView;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.live.LinkTexts;
import dev.pileus.model.cluster.state.ClusterKeys;
import dev.pileus.model.cluster.state.HeartbeatStall;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.status.DoubtTexts;
import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.health.survey.HealthSurvey;
import dev.pileus.model.health.survey.MemberFacts;
import dev.pileus.model.health.survey.Surveyor;
import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/// The input of one health check, and the findings and unchecked gaps that the check records. The
/// `has…` methods return whether the check has the data to continue, and record the reason if it
/// does not.
final class CheckRun {
    private static final int NAMED = 3;

    private final CheckCode code;
    private final ClusterImage image;
    private final HealthSurvey survey;
    private final Instant now;
    private final List<FindingDraft> findings = new ArrayList<>();
    private final Set<Phrase> gaps = new LinkedHashSet<>();

    /// The members that could not be checked, by the message key of the reason.
    private final Map<String, Set<String>> missed = new LinkedHashMap<>();

    private Optional<Phrase> exemption = Optional.empty();

    CheckRun(CheckCode code, ClusterImage image, HealthSurvey survey, Instant now) {
        this.code = code;
        this.image = image;
        this.survey = survey;
        this.now = now;
    }

    ClusterImage image() {
        return image;
    }

    HealthSurvey survey() {
        return survey;
    }

    Instant now() {
        return now;
    }

    /// Returns whether the cluster is reachable and the server information, the member list and the
    /// given parts of its state are current; otherwise records why the check cannot run.
    boolean has(Part... parts) {
        if (image.link() instanceof Link.Interrupted(var trouble, var since)) {
            return couldNotCheck(Phrase.of("health.gap.link", since, LinkTexts.cause(trouble)));
        }
        var doubts =
                Stream.concat(Stream.of(Part.SERVER, Part.MEMBERS), Stream.of(parts))
                        .flatMap(part -> Doubt.about(image, part).stream())
                        .toList();
        if (!doubts.isEmpty()) {
            return couldNotCheck(DoubtTexts.of(doubts));
        }
        return !Doubt.aboutMemberList(image).contains(new Doubt.Outdated())
                || couldNotCheck(DoubtTexts.of(new Doubt.Outdated()));
    }

    /// Returns whether the server is clustered and the given parts of its state are current. On a
    /// standalone server, records that the check does not apply.
    boolean hasCluster(Part... parts) {
        return has()
                && (!image.members().isEmpty()
                        || doesNotApply(Phrase.of("health.exempt.standalone")))
                && has(parts);
    }

    /// Returns whether the cluster has at least two members and the given parts of its state are
    /// current. With fewer members, records that the check does not apply.
    boolean hasSeveralMembers(Part... parts) {
        return hasCluster()
                && (image.members().size() > 1
                        || doesNotApply(Phrase.of("health.exempt.oneMember")))
                && has(parts);
    }

    /// Returns whether this client has full access; otherwise records that the check cannot run,
    /// since servers hide settings, certificates, tokens and warnings from restricted clients.
    boolean hasAdministrator() {
        return !isRestricted() || couldNotCheck(Phrase.of("health.gap.restricted"));
    }

    /// Returns whether this client sees all warnings and operations, as a viewer of LXD also does;
    /// otherwise records that the check cannot run.
    boolean hasViewer() {
        return seesEverything() || couldNotCheck(Phrase.of("health.gap.restricted"));
    }

    private boolean seesEverything() {
        return switch (IdentityView.of(image)) {
            case EVERYTHING -> true;
            case PARTIAL, UNREAD -> false;
            case BY_CERTIFICATE -> !isRestricted();
        };
    }

    /// Returns the instances that can be checked. Records the check as incomplete if a restricted
    /// client may miss instances, or if an instance is listed without its settings because its
    /// member does not answer.
    List<Instance> instances() {
        if (!seesEverything()) {
            couldNotCheck(DoubtTexts.of(new Doubt.Restricted()));
        }
        var readable = new ArrayList<Instance>(image.instances().size());
        for (var instance : image.instances()) {
            if (instance.statusCode() == StatusCode.ERROR && instance.config().isEmpty()) {
                couldNotAsk(instance.location());
            } else {
                readable.add(instance);
            }
        }
        return readable;
    }

    /// Returns whether this client is restricted. On a standalone server reached over HTTPS, infers
    /// that from a missing `core.https_address`, which only administrators see.
    private boolean isRestricted() {
        return image.isRestricted()
                || (image.members().isEmpty()
                        && image.link() instanceof Link.Connected(var endpoint, _)
                        && endpoint.startsWith("https:")
                        && !image.server().config().containsKey("core.https_address"));
    }

    /// Returns whether the cluster-wide keys are known; otherwise records why the check cannot run.
    boolean hasSettings() {
        return has()
                && hasAdministrator()
                && (ClusterKeys.areKnownIn(image) || couldNotCheck(Phrase.of("health.gap.keys")));
    }

    /// Returns a server setting; empty if it is not set.
    String setting(String key) {
        return image.server().config().getOrDefault(key, "");
    }

    /// Returns the unresolved warnings of a type, in any spelling. Includes acknowledged ones,
    /// since acknowledging a warning does not end its cause.
    List<Warning> warnings(String... spellings) {
        return image.warnings().stream()
                .filter(one ->
                        List.of(spellings).contains(one.type()) && !one.status().equals("resolved"))
                .toList();
    }

    /// Returns one surveyed value of each member, by name in the server's order. Records the
    /// members that have not reported it as unchecked.
    <T> Map<String, T> ofMembers(Function<MemberFacts, Optional<T>> fact) {
        var values = new LinkedHashMap<String, T>();
        for (var name : HealthSurvey.subjects(image)) {
            survey.member(name)
                    .filter(_ -> !hasFailed(name))
                    .flatMap(fact)
                    .ifPresentOrElse(value -> values.put(name, value), () -> couldNotAsk(name));
        }
        return values;
    }

    private boolean hasFailed(String member) {
        return Surveyor.hasFailed(image, member);
    }

    /// Records that one member could not be checked, and why.
    void couldNotAsk(String member) {
        var silence =
                image.member(member).filter(HeartbeatStall::covers).isPresent()
                        ? "health.gap.unrecorded"
                        : "health.gap.silent";
        var reason =
                hasFailed(member)
                        ? silence
                        : survey.member(member).isPresent()
                                ? "health.gap.untold"
                                : "health.gap.unasked";
        missed.computeIfAbsent(reason, _ -> new TreeSet<>())
                .add(member.isEmpty() ? image.server().environment().serverName() : member);
    }

    /// Records a reason why the check could not run completely, and returns false.
    boolean couldNotCheck(Phrase reason) {
        gaps.add(reason);
        return false;
    }

    /// Records that there is nothing to check, and returns false.
    boolean doesNotApply(Phrase reason) {
        exemption = Optional.of(reason);
        return false;
    }

    FindingDraft found(
            Severity severity, String subject, Phrase headline, Phrase evidence, Remedy remedy) {
        return found(severity, subject, 0, headline, evidence, remedy);
    }

    /// Records a finding, to which the caller adds the places that it concerns.
    FindingDraft found(
            Severity severity,
            String subject,
            long magnitude,
            Phrase headline,
            Phrase evidence,
            Remedy remedy) {
        var draft =
                new FindingDraft(
                        new Finding(
                                code, severity, subject, magnitude, headline, evidence, remedy,
                                List.of()));
        findings.add(draft);
        return draft;
    }

    /// Records a finding about an instance, whose link selects it.
    ///
    /// @param headline the key of a text whose argument is the instance's name
    void found(
            Severity severity, Instance instance, String headline, Phrase evidence, Phrase advice) {
        var key = InstanceKey.of(instance);
        found(
                        severity,
                        Finding.subject(instance.project(), instance.name()),
                        Phrase.of(headline, key.title()),
                        evidence,
                        Remedy.show(advice, instance))
                .onInstance(key, Phrase.of("health.brief." + code));
    }

    List<Finding> findings() {
        return findings.stream().map(FindingDraft::finding).toList();
    }

    Optional<Phrase> gap() {
        var reasons = new ArrayList<>(gaps);
        missed.forEach(
                (key, members) -> reasons.add(Phrase.of(key, names(members), members.size())));
        return reasons.isEmpty()
                ? Optional.empty()
                : Optional.of(new Phrase.Joined(" ", reasons.stream().limit(NAMED).toList()));
    }

    Optional<Phrase> exemption() {
        return exemption;
    }

    /// Lists the first few names, and counts the rest.
    static Phrase names(Collection<String> names) {
        return Phrase.firstOf(List.copyOf(names), NAMED, ", ");
    }

    /// Groups members by a value that should be the same for all.
    static Map<String, List<String>> byValue(Map<String, String> values) {
        var members = new TreeMap<String, List<String>>();
        values.forEach((member, value) ->
                members.computeIfAbsent(value, _ -> new ArrayList<>()).add(member));
        return members;
    }

    /// Returns a text that lists, for each distinct value, the members that have it.
    static Phrase spread(Map<String, List<String>> byValue) {
        return new Phrase.Joined(
                " ",
                byValue.entrySet().stream()
                        .map(one ->
                                Phrase.of("health.valueOn", one.getKey(), names(one.getValue())))
                        .toList());
    }
}
