package dev.pileus.model.join.cloud;

import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.HostReport.Disk;
import dev.pileus.cloud.Lookup;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.plan.Survey;
import dev.pileus.cloud.plan.SurveyedServer;
import dev.pileus.model.text.NaturalOrder;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The servers that the network search has found, with the results of their checks and which of
/// them are selected for the cluster. A server that passes the checks is selected unless the user
/// unticks it. Immutable.
public final class NearbyServers {
    /// The placeholder build ID of a proposal that is only evaluated and never built.
    private static final String PREVIEW = "preview";

    private final List<Lookup.Candidate> candidates;
    private final Optional<Survey> survey;

    /// The user's explicit selection (true) or deselection (false) of servers, by address.
    private final Map<String, Boolean> ticks;

    /// The names of the chosen servers.
    private final Set<String> names;

    private final Optional<Survey> chosen;
    private final List<ServerRow> rows;

    private NearbyServers(
            List<Lookup.Candidate> candidates,
            Optional<Survey> survey,
            Map<String, Boolean> ticks) {
        this.candidates = List.copyOf(candidates);
        this.survey = survey;
        this.ticks = Map.copyOf(ticks);
        names = survey.map(this::chooseFrom).orElse(Set.of());
        chosen = survey.filter(_ -> !names.isEmpty()).map(all -> all.only(names));
        rows =
                candidates.stream()
                        .sorted(
                                Comparator.comparing(
                                        Lookup.Candidate::name, NaturalOrder.IGNORING_CASE))
                        .map(this::row)
                        .toList();
    }

    public static NearbyServers none() {
        return new NearbyServers(List.of(), Optional.empty(), Map.of());
    }

    public NearbyServers withCandidates(List<Lookup.Candidate> now) {
        return now.equals(candidates) ? this : new NearbyServers(now, survey, ticks);
    }

    public NearbyServers withSurvey(Survey now) {
        return new NearbyServers(candidates, Optional.of(now), ticks);
    }

    /// Returns a copy without the results of the servers' checks, for when the checks could not be
    /// repeated.
    public NearbyServers withoutSurvey() {
        return new NearbyServers(candidates, Optional.empty(), ticks);
    }

    public NearbyServers choose(String address, boolean wanted) {
        var changed = new HashMap<>(ticks);
        changed.put(address, wanted);
        return new NearbyServers(candidates, survey, changed);
    }

    /// Returns a table row for each server, sorted by name.
    public List<ServerRow> rows() {
        return rows;
    }

    /// Returns the chosen servers, if there are any and none of them has a problem.
    public Optional<Survey> ready() {
        return chosen.filter(some -> some.servers().stream().allMatch(SurveyedServer::isReady));
    }

    /// Returns the names of the chosen servers on which an earlier cluster build was started but
    /// not finished.
    public List<String> unfinished() {
        return reports()
                .filter(report -> report.unfinished().isPresent())
                .map(HostReport::name)
                .toList();
    }

    /// Returns the messages about the chosen servers: failed checks, unfinished builds, the fault
    /// tolerance of a cluster of them, and why some of their disks are not offered.
    public List<Remark> remarks() {
        var remarks = new ArrayList<Remark>();
        if (chosen.isPresent() && ready().isEmpty()) {
            remarks.add(
                    new Remark(
                            Tone.DANGER,
                            Phrase.of("cloud.find.problems"),
                            Phrase.of("cloud.find.problems.advice")));
        }
        if (!unfinished().isEmpty()) {
            remarks.add(
                    new Remark(
                            Tone.ACCENT,
                            Phrase.of(
                                    "cloud.find.unfinished", Phrase.firstOf(unfinished(), 8, ", ")),
                            Phrase.of("cloud.find.unfinished.advice")));
        }
        ready().flatMap(some -> new CloudReview(CloudChoices.proposed(some, PREVIEW)).verdict())
                .ifPresent(remarks::add);
        withheldDisks().ifPresent(remarks::add);
        return remarks;
    }

    /// Selects the servers for the cluster. Starts with all that the user has not unticked, and
    /// drops one at a time until the rest pass their checks. Stops early rather than drop a server
    /// that the user has ticked.
    private Set<String> chooseFrom(Survey all) {
        var connected = all.servers().stream().filter(this::isConnected).toList();
        var left =
                connected.stream()
                        .filter(one -> ticks.getOrDefault(one.address(), true))
                        .map(SurveyedServer::name)
                        .collect(Collectors.toCollection(HashSet::new));
        while (!left.isEmpty()) {
            var worst = worst(all.only(left));
            if (worst.isEmpty() || isTicked(worst.get())) {
                break;
            }
            left.remove(worst.get().name());
        }
        return Set.copyOf(left);
    }

    /// Returns the next server to drop from the selection, normally one that fails its checks. But
    /// an isolated server can pass while making all others fail as unreachable, so the only passing
    /// server is returned if two or more others all pass without it.
    private Optional<SurveyedServer> worst(Survey among) {
        var ready = among.servers().stream().filter(SurveyedServer::isReady).toList();
        var failing = among.servers().stream().filter(one -> !one.isReady()).toList();
        if (ready.size() == 1 && failing.size() > 1) {
            var others =
                    among.only(
                            failing.stream().map(SurveyedServer::name).collect(Collectors.toSet()));
            if (others.servers().stream().allMatch(SurveyedServer::isReady)) {
                return Optional.of(ready.getFirst());
            }
        }
        return failing.stream().min(Comparator.comparing(this::isTicked));
    }

    private boolean isTicked(SurveyedServer server) {
        return ticks.getOrDefault(server.address(), false);
    }

    private boolean isConnected(SurveyedServer server) {
        return candidates.stream().anyMatch(one -> one.host().equals(Optional.of(server.host())));
    }

    private ServerRow row(Lookup.Candidate candidate) {
        return survey.flatMap(all ->
                        find(all, candidate)
                                .map(server -> {
                                    boolean taken = names.contains(server.name());
                                    var among =
                                            taken
                                                    ? chosen.orElseThrow()
                                                    : all.only(namesWith(server.name()));
                                    var checked = find(among, candidate).orElse(server);
                                    return ServerRow.of(
                                            taken ? checked : withHarm(checked, among), taken);
                                }))
                .orElseGet(() -> ServerRow.of(candidate));
    }

    /// Explains why a server that passes its own checks is not selected: adds to its checks the
    /// first error that selecting it would cause on another server.
    private SurveyedServer withHarm(SurveyedServer server, Survey among) {
        if (!server.isReady() || ready().isEmpty()) {
            return server;
        }
        var harm =
                among.servers().stream()
                        .flatMap(other ->
                                other.checks().stream()
                                        .filter(Notice::isError)
                                        .map(error -> error.about(other.name())))
                        .limit(1);
        return new SurveyedServer(
                server.name(),
                server.address(),
                server.host(),
                server.report(),
                Stream.concat(harm, server.checks().stream()).toList());
    }

    private Set<String> namesWith(String name) {
        return Stream.concat(names.stream(), Stream.of(name)).collect(Collectors.toSet());
    }

    private static Optional<SurveyedServer> find(Survey among, Lookup.Candidate candidate) {
        return among.servers().stream()
                .filter(one -> candidate.host().equals(Optional.of(one.host())))
                .findFirst();
    }

    private Stream<HostReport> reports() {
        return chosen.stream()
                .flatMap(some -> some.servers().stream())
                .flatMap(one -> one.report().stream());
    }

    /// Returns a caution that lists the disks that hold data, and the unusable disks of servers
    /// that have no free disk. Other unusable disks are omitted, since every server has one for its
    /// operating system.
    private Optional<Remark> withheldDisks() {
        var lines = new ArrayList<Phrase>();
        for (var report : reports().toList()) {
            boolean hasFree =
                    report.disks().stream()
                            .anyMatch(disk ->
                                    disk.reason().isEmpty() || disk.state() == Disk.State.CLAIMED);
            report.disks().stream()
                    .filter(disk ->
                            disk.state() == Disk.State.HOLDS_DATA
                                    || (disk.state() == Disk.State.UNUSABLE && !hasFree))
                    .forEach(disk ->
                            lines.add(
                                    Phrase.of(
                                            disk.state() == Disk.State.HOLDS_DATA
                                                    ? "cloud.find.withheld.data"
                                                    : "cloud.find.withheld.unusable",
                                            report.name(),
                                            disk.path(),
                                            disk.reason()
                                                    .map(NoticeTexts::of)
                                                    .orElse(Phrase.verbatim("")))));
        }
        return lines.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Remark(
                                Tone.CAUTION,
                                Phrase.of("cloud.find.withheld", lines.size()),
                                NoticeTexts.firstLines(lines)));
    }
}
