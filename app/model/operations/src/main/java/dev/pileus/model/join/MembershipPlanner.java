package dev.pileus.model.join;

import dev.pileus.api.MemberStatus;
import dev.pileus.api.MemberUpdate;
import dev.pileus.api.StoragePool.NewStoragePool;
import dev.pileus.base.Retry;
import dev.pileus.client.Endpoint;
import dev.pileus.model.backup.restore.BackupLocation;
import dev.pileus.model.change.Sources;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.HiddenOutages;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.join.check.ClusterChecks;
import dev.pileus.model.join.check.ConflictChecks;
import dev.pileus.model.join.check.DataChecks;
import dev.pileus.model.join.check.IdentityChecks;
import dev.pileus.model.join.check.JoinCheck;
import dev.pileus.model.join.check.JoinCheck.Topic;
import dev.pileus.model.join.check.PoolSetup;
import dev.pileus.model.join.data.DataItem;
import dev.pileus.model.join.data.DataOrigins;
import dev.pileus.model.join.data.DataReturn;
import dev.pileus.model.join.data.DataReturn.Origin;
import dev.pileus.model.join.data.HostPaths;
import dev.pileus.model.join.data.MemberArchives;
import dev.pileus.model.join.data.MemberRecords;
import dev.pileus.model.join.data.RecordReader;
import dev.pileus.model.join.run.JoinIntent;
import dev.pileus.model.join.run.JoinJournal;
import dev.pileus.model.join.run.JoinJournal.Stage;
import dev.pileus.model.join.run.JoinRun;
import dev.pileus.model.join.run.MembershipTasks;
import dev.pileus.model.join.server.JoiningServer;
import dev.pileus.model.join.server.ServerSurvey;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Plans a join or replacement from the present state of the cluster and the server. The journal of
/// an interrupted run adds only what neither of them knows any more. Used for one plan.
final class MembershipPlanner {
    private final MembershipRequest request;
    private final Sources sources;
    private final ClusterImage cluster;
    private final JoinJournal journal;
    private final Optional<JoinJournal.Entry> earlier;
    private final List<JoinCheck> checks = new ArrayList<>();

    private MembershipPlanner(MembershipRequest request, Sources sources, ClusterImage cluster) {
        this.request = request;
        this.sources = sources;
        this.cluster = cluster;
        journal = JoinJournal.of(sources.book().directory(), cluster, name());
        earlier = journal.read();
    }

    /// Reads the cluster anew, since a view of it may predate an earlier attempt; blocks.
    ///
    /// @throws FailedException if the cluster, the server, the backups or the journal cannot be
    ///   read
    static MembershipPlan plan(MembershipRequest request, Sources sources, ClusterImage known) {
        var earlier =
                JoinJournal.of(sources.book().directory(), known, request.target().name()).read();
        var obstacle = ClusterChecks.obstacle(known);
        if (obstacle.isPresent()) {
            return MembershipPlan.refused(request, List.of(obstacle.get()), earlier);
        }
        var server = request.target().server();
        earlier.filter(entry -> entry.stage() == Stage.JOINING)
                .ifPresent(_ -> JoinRun.awaitEarlierJoin(server, sources));
        return new MembershipPlanner(request, sources, readCluster(request, sources)).plan();
    }

    /// An evacuated member is never listed as offline, so it must stay silent for the offline
    /// threshold before it is replaced.
    private static ClusterImage readCluster(MembershipRequest request, Sources sources) {
        var api = sources.connection().api();
        var first = ServerSurvey.freshImage(api, sources.clock());
        if (request instanceof MembershipRequest.Join
                || !HiddenOutages.undated(first).contains(request.target().name())) {
            return first;
        }
        try {
            return HiddenOutages.await(
                    first,
                    pause -> {
                        Retry.pause(pause);
                        return ServerSurvey.freshImage(api, sources.clock());
                    });
        } catch (InterruptedException cancelled) {
            Thread.currentThread().interrupt();
            throw new FailedException(Phrase.of("plan.stopped"));
        }
    }

    private MembershipPlan plan() {
        var joined = earlier.filter(this::hasJoined);
        if (joined.isPresent()) {
            var run = new JoinRun(sources, cluster, journal, joined.get().intent());
            if (!run.intent().target().equals(request.target())
                    || !backups().equals(Optional.ofNullable(run.intent().backups()))) {
                checks.add(Topic.of("settings").warning("savedOptions", name()));
            }
            return new MembershipPlan(
                    request,
                    checks,
                    Optional.empty(),
                    Optional.of(run),
                    new MembershipSteps(run).remaining(joined.get()),
                    true);
        }
        checkMember();
        if (checks.stream().anyMatch(JoinCheck::isObstacle)) {
            return MembershipPlan.refused(request, checks, earlier);
        }
        var server = request.target().server();
        try (var opened = open(server)) {
            return IdentityChecks.standing(server, opened.server(), cluster)
                    .map(obstacle -> MembershipPlan.refused(request, List.of(obstacle), earlier))
                    .orElseGet(() -> beforeJoin(opened));
        }
    }

    private ClusterConnection open(JoiningServer server) {
        try {
            return server.open(sources);
        } catch (FailedException silent) {
            if (earlier.filter(entry -> entry.stage() == Stage.JOINING).isEmpty()) {
                throw silent;
            }
            throw new FailedException(
                    new Phrase.Joined(
                            " ", List.of(silent.words(), Phrase.of("joining.run.brokenOff"))));
        }
    }

    /// The member of that name is the run's server only if the cluster trusts that server's
    /// certificate.
    private boolean hasJoined(JoinJournal.Entry entry) {
        var certificate = entry.intent().target().server().certificate();
        return entry.hasReached(Stage.JOINING)
                && certificate.equals(request.target().server().certificate())
                && entry.intent().replaces() == replaces()
                && cluster.member(name())
                        .filter(member ->
                                member.condition() != MemberStatus.OFFLINE && !member.isSilent())
                        .isPresent()
                && cluster.certificates().stream()
                        .anyMatch(trusted -> trusted.fingerprint().equals(certificate));
    }

    private void checkMember() {
        var member = cluster.member(name());
        var topic = Topic.of("name");
        if (request instanceof MembershipRequest.Join join) {
            checks.addAll(ClusterChecks.groups(cluster, join.groups()));
            if (member.isEmpty()
                    && earlier.filter(entry -> entry.intent().replaces()).isPresent()) {
                checks.add(topic.obstacle("replacing", name(), journal.file().toString()));
            }
        } else if (member.isPresent()) {
            checks.addAll(ClusterChecks.removal(cluster, member.get()));
        } else if (earlier.filter(entry -> entry.intent().replaces()).isEmpty()) {
            checks.add(topic.obstacle("noMember", name()));
        }
    }

    private MembershipPlan beforeJoin(ClusterConnection opened) {
        var image = ServerSurvey.freshImage(opened.api(), sources.clock());
        var own =
                RecordReader.ofServer(
                        opened.api(),
                        image,
                        request instanceof MembershipRequest.Join join
                                ? join.placement(cluster)
                                : new MemberUpdate(List.of(), "", "", Map.of(), List.of()));
        var former = replaces() ? Optional.of(deadMember()) : lostDatabase(own);
        var records =
                former.orElseGet(() ->
                        ofSameServer()
                                .map(intent -> own.completedBy(intent.records(), _ -> false))
                                .orElse(own));
        var needed =
                former.map(lost ->
                                HostPaths.read(sources.connection().api(), cluster, name(), lost))
                        .orElse(HostPaths.NONE);
        var review =
                new ServerInspection(request, sources, cluster, former, needed).read(opened, image);
        checks.addAll(review.checks());
        var data = DataOrigins.doubting(origins(records, own, review), emptied());
        checks.addAll(
                new DataChecks(cluster, name(), records, data)
                        .hostPaths(needed, review.server().host()));
        if (!replaces() && data.stream().anyMatch(DataReturn::losesData)) {
            checks.add(Topic.of("data").obstacle("otherJoin", name(), journal.file().toString()));
        }
        var intent =
                new JoinIntent(
                        request.target(),
                        replaces(),
                        backups().orElse(null),
                        review.address(),
                        review.keys().effective(),
                        records,
                        adopted(review),
                        data);
        var conflicts =
                new ConflictChecks(cluster, image, former.isPresent() ? List.of() : own.items());
        checkOwnData(conflicts, own, former);
        var run = new JoinRun(sources, cluster, journal, intent);
        boolean resumes =
                ofSameServer()
                        .filter(saved ->
                                saved.target().equals(request.target())
                                        && saved.origins().equals(intent.origins()))
                        .isPresent();
        var definitions =
                former.isPresent()
                        ? new MembershipTasks.AddDefinitions(List.of(), List.of())
                        : new MembershipTasks.AddDefinitions(
                                conflicts.missingProjects(), conflicts.missingProfiles());
        return new MembershipPlan(
                request,
                checks,
                Optional.of(review),
                Optional.of(run),
                new MembershipSteps(run).all(request, review, definitions),
                resumes);
    }

    /// Returns the dead member's records, with those that an earlier run has rescued or dropped.
    private MemberRecords deadMember() {
        var member = cluster.member(name());
        if (member.isEmpty()) {
            return earlier.orElseThrow().intent().records();
        }
        var listed =
                RecordReader.ofMember(sources.connection().api(), cluster, member.get().member());
        if (earlier.isEmpty()) {
            return listed;
        }
        var entry = earlier.get();
        var saved = entry.intent().records();
        if (entry.stage() == Stage.REMOVED || entry.stage() == Stage.JOINING) {
            return listed.with(saved.placement()).completedBy(saved, _ -> true);
        }
        var rescued = entry.intent().from(Origin.SHARED);
        return listed.completedBy(
                saved, item -> rescued.contains(item) && cluster.instance(item.key()).isPresent());
    }

    /// Returns the records that a server had before a join broke off and its database was reset.
    private Optional<MemberRecords> lostDatabase(MemberRecords own) {
        return earlier.filter(
                        entry -> entry.stage() == Stage.REMOVED || entry.stage() == Stage.JOINING)
                .map(JoinJournal.Entry::intent)
                .filter(intent -> !intent.records().items().isEmpty())
                .filter(intent ->
                        !intent.hasOwnDatabase()
                                || own.items().isEmpty()
                                || ofSameServer().isEmpty())
                .map(intent -> intent.records().with(own.placement()));
    }

    private List<DataReturn> origins(
            MemberRecords records, MemberRecords own, ServerReview review) {
        // An instance that the console has imported on the server has no record to restore.
        var onDisks =
                Stream.concat(
                                own.items().stream().map(DataItem::withoutRecord),
                                review.pools().stream()
                                        .flatMap(pool -> pool.scan().volumes().stream())
                                        .map(DataItem::of))
                        .toList();
        var archives = backups().map(from -> MemberArchives.read(from, name(), sources, cluster));
        var data =
                new DataOrigins(
                                cluster,
                                onDisks,
                                item -> archives.flatMap(store -> store.find(item)))
                        .of(records.items());
        archives.ifPresent(store ->
                store.cautions(data).stream()
                        .filter(remark -> remark.tone() != Tone.NEUTRAL)
                        .map(Topic.of("data")::warning)
                        .forEach(checks::add));
        // After the join, the server trusts only the cluster's clients.
        boolean staysTrusted =
                review.server().endpoint() instanceof Endpoint.Unix
                        || sources.connection().api().firstEndpoint() instanceof Endpoint.Https;
        var dataChecks = new DataChecks(cluster, name(), records, data);
        checks.addAll(dataChecks.hosts(review.server().image()));
        checks.addAll(dataChecks.all(review.pools(), review.server().recovers() && staysTrusted));
        return data;
    }

    /// Returns the IDs of the volumes that earlier attempts have created empty, which they do only
    /// once their server has joined.
    private Set<String> emptied() {
        return earlier
                .map(entry ->
                        entry.intent()
                                .emptyVolumes(
                                        entry.hasReached(Stage.JOINING)
                                                && cluster.member(name()).isPresent()))
                .orElse(List.of())
                .stream()
                .map(DataItem::id)
                .collect(Collectors.toSet());
    }

    /// A server that takes a former member's data may hold only what an earlier attempt has
    /// imported.
    private void checkOwnData(
            ConflictChecks conflicts, MemberRecords own, Optional<MemberRecords> former) {
        if (former.isEmpty() || (own.items().isEmpty() && ofSameServer().isEmpty())) {
            checks.addAll(conflicts.all());
            return;
        }
        var known =
                Stream.concat(
                                former.get().items().stream(),
                                ofSameServer().stream()
                                        .flatMap(intent -> intent.from(Origin.DISK).stream()))
                        .map(DataItem::id)
                        .collect(Collectors.toSet());
        var imported =
                ofSameServer().map(JoinIntent::onAdoptedPools).orElse(List.of()).stream()
                        .map(DataItem::id)
                        .collect(Collectors.toSet());
        own.items().stream()
                .filter(item -> !imported.contains(item.id()))
                .filter(item -> !known.contains(item.id()) || former.get().hasNamesakeOf(item))
                .findFirst()
                .ifPresent(item -> checks.add(Topic.of("data").obstacle("notEmpty", item.title())));
    }

    private List<NewStoragePool> adopted(ServerReview review) {
        var pools = new ArrayList<NewStoragePool>();
        var before = ofSameServer().map(JoinIntent::adopted).orElse(List.of());
        for (var setup : review.pools()) {
            if (setup.way() == PoolSetup.Way.ADOPTED) {
                pools.add(setup.definition());
            } else if (setup.way() == PoolSetup.Way.PRESENT) {
                before.stream()
                        .filter(pool -> pool.name().equals(setup.pool().name()))
                        .forEach(pools::add);
            }
        }
        return pools;
    }

    private Optional<JoinIntent> ofSameServer() {
        return earlier.map(JoinJournal.Entry::intent)
                .filter(intent ->
                        intent.replaces() == replaces()
                                && intent.target()
                                        .server()
                                        .certificate()
                                        .equals(request.target().server().certificate()));
    }

    private Optional<BackupLocation> backups() {
        return request instanceof MembershipRequest.Replace replace
                ? replace.from()
                : Optional.empty();
    }

    private boolean replaces() {
        return request instanceof MembershipRequest.Replace;
    }

    private String name() {
        return request.target().name();
    }
}
