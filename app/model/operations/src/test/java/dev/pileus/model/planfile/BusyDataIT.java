package dev.pileus.model.planfile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.model.backup.export.ExportRequest;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.change.PlanCase;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.OwnIdentity;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.DataWorkload;
import dev.pileus.testkit.DataWorkload.Moment;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.trust.ClientCertificates;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Requests whose data changes under them: exports of a busy database, and saved plans of
/// snapshots.
@RealContainers
class BusyDataIT {
    private static final Entity DB = new Entity.Instance("default", "db");
    private static final Entity DATA = new Entity.Volume("default", "default", "db-data", "m1");

    /// Makes a reader take several of the writer's rounds to get from one of its files to the next.
    private static final String BALLAST =
            "for box in inbox0 inbox1; do head -c 8M /dev/urandom > srv/data/$box/ballast; done";

    @TempDir Path home;
    @TempDir Path folder;

    @Test
    @RealIncus
    void onIncus() throws Exception {
        try (var cluster = IncusCluster.start(ClusterOptions.size(1))) {
            exercise(cluster);
        }
    }

    @Test
    @RealLxd
    void onLxd() throws Exception {
        try (var cluster = LxdCluster.start(ClusterOptions.size(1))) {
            exercise(cluster);
        }
    }

    private void exercise(RealCluster cluster) throws Exception {
        var db = DataWorkload.of(cluster, "db").create("default");
        db.shell(BALLAST);
        var sources = connect(cluster);
        try (var _ = sources.connection()) {
            refusesAnExportOfSeveralMoments(cluster, sources);
            tellsASnapshotFromALaterOne(cluster, sources);
            exportsAnInstance(db, sources);
            exportsAVolumeWithoutSnapshots(db, sources);
        }
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("db.tar.gz", "data.tar");
    }

    private void refusesAnExportOfSeveralMoments(RealCluster cluster, Sources sources)
            throws Exception {
        var packed = new ExportRequest(DB, folder.resolve("db.tar.bz2"), true, false);
        assertThat(LiveRequests.said(plan(sources, packed).obstacles())).contains(".tar.gz");

        var export = new ExportRequest(DB, folder.resolve("db.tar"), true, false);
        cluster.client("config", "set", "db", "user.pileus.backup.max-pause=never");
        assertThat(LiveRequests.said(plan(sources, export).obstacles())).contains("one moment");
        cluster.client("config", "unset", "db", "user.pileus.backup.max-pause");
    }

    private void tellsASnapshotFromALaterOne(RealCluster cluster, Sources sources)
            throws Exception {
        var deletion =
                new InstanceRequest.DeleteSnapshot(new InstanceKey("default", "db"), "snap0");
        var facts = read(sources, deletion);
        var identity = PlannedCluster.of("prod", sources.connection(), facts.image());
        var saved = SavedPlan.of(deletion, facts, identity, PlanCase.ENGLISH);
        assertThat(objections(sources, saved)).isEmpty();

        var snapshots = "/1.0/instances/db/snapshots";
        cluster.client("query", "--wait", "-XDELETE", snapshots + "/snap0");
        cluster.client("query", "--wait", "-XPOST", "-d{\"name\":\"snap0\"}", snapshots);

        assertThat(objections(sources, saved)).contains("snap0 is the snapshot that was taken");
    }

    private String objections(Sources sources, SavedPlan saved) throws InterruptedException {
        var application =
                new PlanApplication(saved, new AppliedPlans(home, sources.clock()), false);
        var facts = read(sources, saved.request());
        return LiveRequests.said(application.plan(facts, PlanCase.ENGLISH).obstacles());
    }

    private void exportsAnInstance(DataWorkload db, Sources sources) throws Exception {
        var file = folder.resolve("db.tar.gz");
        db.startWriting();

        export(sources, new ExportRequest(DB, file, true, false));

        db.awaitWrite();
        assertThat(snapshots(sources)).containsExactly("snap0");
        db.cluster().client("delete", "--force", "db");
        db.cluster().client("import", file.toString());
        assertThat(snapshots(sources)).containsExactly("snap0");
        // The archive holds no attached volume, whose counter is thus ahead.
        db.start().shell("cp srv/data/counter mnt/volume/counter");
        assertOneMoment(db);
    }

    private void exportsAVolumeWithoutSnapshots(DataWorkload db, Sources sources) throws Exception {
        var file = folder.resolve("data.tar");
        db.shell("cp -a srv/data mnt/volume/data");
        db.exec("busybox", "mount", "--bind", "/mnt/volume/data", "/srv/data");
        db.startWriting();

        export(sources, new ExportRequest(DATA, file, false, false));

        db.awaitWrite();
        db.stopWriting();
        var cluster = db.cluster();
        cluster.client("storage", "volume", "import", "default", file.toString(), "copy");
        assertThat(
                        cluster.client(
                                "query",
                                "/1.0/storage-pools/default/volumes/custom/copy/snapshots"))
                .isEqualTo("[]");
        cluster.client("storage", "volume", "attach", "default", "copy", "db", "copy", "/mnt/copy");
        db.exec("busybox", "mount", "--bind", "/mnt/copy", "/mnt/volume");
        db.exec("busybox", "mount", "--bind", "/mnt/volume/data", "/srv/data");
        assertOneMoment(db);
    }

    private static void export(Sources sources, PlanRequest request) throws InterruptedException {
        var facts = read(sources, request);
        var plan = Planner.plan(request, facts);
        assertThat(plan.effects(facts.image()))
                .map(Effect::kind)
                .containsExactly(Effect.Kind.RESTARTS);
        var runner = PlanRunner.of(sources.connection());
        assertThat(runner.refusals(plan, Consent.NONE)).isNotEmpty();
        runner.runOrThrow(plan, Consent.to(plan));
    }

    private static void assertOneMoment(DataWorkload db) {
        assertThat(db.integrity()).isEqualTo("ok");
        assertThat(db.moment()).matches(Moment::isOne);
    }

    private static List<String> snapshots(Sources sources) {
        return sources.connection().api().instances().snapshots("default", "db").stream()
                .map(snapshot -> snapshot.name())
                .toList();
    }

    private static PlannedChange plan(Sources sources, PlanRequest request)
            throws InterruptedException {
        return Planner.plan(request, read(sources, request));
    }

    private static PlanFacts read(Sources sources, PlanRequest request)
            throws InterruptedException {
        var api = sources.connection().api();
        var image =
                FreshImage.read(
                        api, EnumSet.allOf(Part.class), Duration.ofMinutes(1), sources.clock());
        return Planner.read(request, sources, image);
    }

    private Sources connect(RealCluster cluster) throws Exception {
        var clock = Clock.systemUTC();
        var book = ConnectionBook.in(home);
        var own = new OwnIdentity(home, new ClientCertificates(clock, new SecureRandom()), "test");
        var connector =
                new Connector(book, () -> new FoundRemotes(List.of(), List.of()), own, clock);
        var token = cluster.issueTrustToken("exports");
        var opened =
                (Opening.Opened)
                        connector.openWithToken(Connector.connection(token).orElseThrow(), token);
        return new Sources(opened.cluster(), "", book, connector, clock);
    }
}
