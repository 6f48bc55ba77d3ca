package dev.pileus.model.backup.export;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.StorageVolume;
import dev.pileus.model.archives.BackupArchive;
import dev.pileus.model.archives.ImportPlan;
import dev.pileus.model.archives.ImportRequest;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.cluster.state.StoredBackups;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.definitions.VolumeListing;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.instances.schedules.ScheduleRequest;
import dev.pileus.model.instances.schedules.SnapshotSettings;
import dev.pileus.model.members.MemberRequest;
import dev.pileus.model.text.Phrase;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.Incus6Cluster;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.OpenShare;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealIncus6;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Exports, imports and snapshot schedules on each kind of server.
class ArchiveRequestIT {
    private static final Entity.Instance WEB = new Entity.Instance("default", "web");
    private static final Entity.Volume DATA = new Entity.Volume("default", "default", "data", "m2");

    @TempDir Path folder;

    @Nested
    @RealIncus
    class OnIncus {
        @Test
        void exportsImportsAndSchedules(IncusCluster real) throws Exception {
            check(real);
        }

        @Test
        void restoresNoReferenceToWhatIsGone(IncusCluster real) throws Exception {
            var old = new InstanceKey("default", "old");
            var file = folder.resolve("old.tar.gz");
            real.client("init", "--empty", "old", "--target", "m1");
            real.client(
                    "config",
                    "set",
                    "old",
                    "volatile.cluster.group=g",
                    "volatile.evacuate.origin=m9");
            real.client("snapshot", "create", "old", "s");
            real.client("export", "old", file.toString());
            real.client(
                    "config",
                    "set",
                    "old",
                    "volatile.cluster.group=default",
                    "volatile.evacuate.origin=");
            try (var console = new LiveRequests(Peers.overHttps(real, "m1"))) {
                var reverted = console.run(new InstanceRequest.Revert(old, "s"));
                console.run(
                        new ImportRequest.OfInstance(
                                new Entity.Instance("default", "older"), file, "", ""));

                assertThat(LiveRequests.said(reverted.remarks()))
                        .contains("volatile.cluster.group=g");
                assertThat(
                                real.client(
                                                "list",
                                                "old",
                                                "-fcsv",
                                                "-cn,volatile.cluster.group,volatile.evacuate.origin")
                                        .lines())
                        .containsExactly("old,default,", "older,,");
            }
            real.client("delete", "old", "older");
        }

        @Test
        void refusesMovesWhileTheServerStoresABackup(IncusCluster real) throws Exception {
            var kept = new InstanceKey("default", "kept");
            var move = new InstanceRequest.Move(List.of(kept), "m2");
            var evacuation = new MemberRequest.Evacuate("m3", EvacuationMode.AUTOMATIC);
            real.client("init", "--empty", "kept", "--target", "m3");
            try (var console = new LiveRequests(Peers.overHttps(real, "m1"))) {
                console.awaitImage(image -> StoredBackups.of(image).counts().containsKey(kept));
                real.client("query", "--wait", "-XPOST", "-d{}", "/1.0/instances/kept/backups");
                console.awaitImage(
                        _ -> LiveRequests.said(console.plan(move).obstacles()).contains("Backups"));

                assertThat(LiveRequests.said(console.plan(evacuation).obstacles()))
                        .contains("kept could not return to m3");
                assertThatThrownBy(() -> real.client("move", "kept", "--target", "m2"))
                        .hasMessageContaining("backups");

                real.client("query", "--wait", "-XDELETE", "/1.0/instances/kept/backups/backup0");
                console.awaitImage(_ -> console.plan(move).obstacles().isEmpty());
                console.run(move);
            }
            real.client("delete", "kept");
        }
    }

    @Nested
    @RealIncus6
    class OnIncus6 {
        @Test
        void exportsImportsAndSchedules(Incus6Cluster real) throws Exception {
            check(real);
        }
    }

    @Nested
    @RealLxd
    class OnLxd {
        @Test
        void exportsImportsAndSchedules(LxdCluster real) throws Exception {
            check(real);
        }
    }

    @Nested
    @RealPileus
    class OnPileus {
        @Test
        void exportsImportsAndSchedules(PileusCluster real) throws Exception {
            check(real);
        }
    }

    private void check(RealCluster cluster) throws Exception {
        var noise = new byte[2 << 20];
        new Random(1).nextBytes(noise);
        var source = Files.write(folder.resolve("noise"), noise);
        cluster.client("profile", "create", "base");
        cluster.client("profile", "set", "base", "snapshots.expiry=1w");
        cluster.client(
                "init", RealCluster.IMAGE, "web", "--target", "m2", "-p", "default", "-p", "base");
        cluster.client("file", "push", source.toString(), "web/noise");
        cluster.client("storage", "volume", "create", "default", "data", "--target", "m2");
        Files.delete(source);
        try (var console = new LiveRequests(Peers.overHttps(cluster, "m1"))) {
            console.awaitImage(image ->
                    !image.instances().isEmpty()
                            && image.definitions().profile("default", "base").isPresent());
            console.run(
                    new InstanceRequest.Snapshot(
                            List.of(new InstanceKey("default", "web")), "first"));
            schedules(console);
            var archive = exports(console, cluster);
            importsInstances(console, cluster, archive);
            cluster.client("file", "pull", "twin/noise", source.toString());
            assertThat(source).hasBinaryContent(noise);
            volumes(console, archive);
        }
    }

    private static void schedules(LiveRequests console) {
        var daily =
                console.plan(
                        new ScheduleRequest(
                                WEB,
                                Map.of(
                                        SnapshotSettings.SCHEDULE,
                                        "0 6,18 1 jan *",
                                        SnapshotSettings.STOPPED,
                                        "false",
                                        SnapshotSettings.PATTERN,
                                        "auto%d")));
        assertThat(daily.cautions()).as("the profile has an expiry").isEmpty();
        console.run(daily);
        console.run(
                new ScheduleRequest(
                        WEB,
                        Map.of(SnapshotSettings.SCHEDULE, "@never", SnapshotSettings.STOPPED, "")));
        assertThat(console.client.instances().get("default", "web").value().config())
                .containsEntry(SnapshotSettings.SCHEDULE, "@never")
                .containsEntry(SnapshotSettings.PATTERN, "auto%d")
                .doesNotContainKeys(SnapshotSettings.STOPPED, SnapshotSettings.EXPIRY);

        console.client
                .volumes()
                .change(
                        "default",
                        "default",
                        "m2",
                        "data",
                        new ConfigUpdate("ledgers", Map.of("user.note", "kept")));
        schedule(
                console,
                Map.of(SnapshotSettings.SCHEDULE, "@yearly", SnapshotSettings.EXPIRY, "2w"));
        schedule(console, Map.of(SnapshotSettings.EXPIRY, ""));
        var volume = volumes(console).getFirst();
        assertThat(volume.description()).isEqualTo("ledgers");
        assertThat(volume.config())
                .containsEntry(SnapshotSettings.SCHEDULE, "@yearly")
                .containsEntry("user.note", "kept")
                .doesNotContainKey(SnapshotSettings.EXPIRY);
    }

    private static void schedule(LiveRequests console, Map<String, String> changes) {
        var known = VolumeListing.facts(console.image(), "default", volumes(console));
        console.run(Planner.plan(new ScheduleRequest(DATA, changes), known));
    }

    private static List<StorageVolume> volumes(LiveRequests console) {
        return console.client.volumes().list("default", "default");
    }

    private Path exports(LiveRequests console, RealCluster cluster) throws IOException {
        var file = folder.resolve("web.tar.gz");
        var export = new ExportRequest(WEB, file, true, false);
        // while the server packs, and during the download
        for (int bytes : List.of(0, 1)) {
            var stopped = attempt(console, export, () -> hasFileOfAtLeast(bytes), () -> {});
            assertThat(LiveRequests.said(stopped.remarks())).endsWith("You have stopped it.");
            assertThat(folder).isEmptyDirectory();
        }
        var reports = new AtomicInteger();
        var overtaken =
                attempt(
                        console,
                        export,
                        () -> false,
                        () -> {
                            if (reports.incrementAndGet() == 2) {
                                write(file, "mine".getBytes(UTF_8));
                            }
                        });
        assertThat(LiveRequests.said(overtaken.remarks())).contains("was left as it is");
        assertThat(file).hasContent("mine");

        console.run(new ExportRequest(WEB, file, true, true));
        assertThat(folder.toFile().list()).containsExactly("web.tar.gz");
        assertThat(BackupArchive.peek(file, false))
                .isEqualTo(new BackupArchive("web", "container"));
        fillsTheDisk(console);
        try (var share = OpenShare.mount()) {
            var open = share.folder().resolve("web.tar");
            assertThat(refusal(console, new ExportRequest(WEB, open, false, false)))
                    .contains("Other users could read");
            assertThat(share.folder()).isEmptyDirectory();
        }
        assertThat(console.client.instances().listBackups("default", "web")).isEmpty();
        var stored = cluster.member("m2").stateDir().resolve("backups");
        await().atMost(LiveRequests.TIMEOUT)
                .untilAsserted(() -> {
                    try (var files = Files.walk(stored)) {
                        assertThat(files.filter(Files::isRegularFile)).isEmpty();
                    }
                });
        return file;
    }

    private boolean hasFileOfAtLeast(int bytes) {
        return Stream.of(Objects.requireNonNull(folder.toFile().listFiles()))
                .flatMap(drafts -> Stream.ofNullable(drafts.listFiles()).flatMap(Stream::of))
                .anyMatch(file -> file.length() >= bytes);
    }

    private void fillsTheDisk(LiveRequests console) throws IOException {
        var small = Files.createDirectory(folder.resolve("small"));
        Command.of("mount", "-t", "tmpfs", "-o", "size=1m", "tmpfs", small.toString()).output();
        try {
            assertThat(
                            refusal(
                                    console,
                                    new ExportRequest(WEB, small.resolve("web.tar"), false, false)))
                    .contains("There is not enough space");
            assertThat(small).isEmptyDirectory();
        } finally {
            Command.of("umount", small.toString()).output();
        }
    }

    private void importsInstances(LiveRequests console, RealCluster cluster, Path archive)
            throws Exception {
        var twin = new Entity.Instance("default", "twin");
        var cut =
                write(
                        folder.resolve("cut.tar.gz"),
                        Arrays.copyOf(Files.readAllBytes(archive), 1 << 20));
        assertThat(refusal(console, new ImportRequest.OfInstance(twin, cut, "", "")))
                .contains("is cut off");

        var request = new ImportRequest.OfInstance(twin, archive, "default", "m2");
        var reports = new AtomicInteger();
        // the check of the file reports at most 101 times
        var stopped =
                attempt(console, request, () -> reports.get() > 103, reports::incrementAndGet);
        assertThat(LiveRequests.said(stopped.remarks())).endsWith("You have stopped it.");

        console.run(request);
        assertThat(console.client.instances().get("default", "twin").value().location())
                .isEqualTo("m2");
        assertThat(console.client.instances().snapshots("default", "twin")).hasSize(1);

        cluster.client("project", "create", "shop", "-c", "features.profiles=false");
        try (var local = new LiveRequests(Peers.overSocket(cluster, "m1"))) {
            local.awaitImage(image -> ImportPlan.members(image).contains("m2"));
            local.run(
                    new ImportRequest.OfInstance(
                            new Entity.Instance("shop", "web"), archive, "", "m2"));
        }
        assertThat(console.client.instances().get("shop", "web").value().location())
                .isEqualTo("m2");
    }

    private void volumes(LiveRequests console, Path ofInstance) {
        var file = folder.resolve("data.tar");
        console.run(new ExportRequest(DATA, file, true, false));
        assertThat(refusal(console, new ImportRequest.OfVolume(DATA, file)))
                .contains("already in use");
        var copy = new Entity.Volume("default", "default", "copy", "m2");
        assertThat(refusal(console, new ImportRequest.OfVolume(copy, ofInstance)))
                .contains("holds an instance");
        console.run(new ImportRequest.OfVolume(copy, file));
        assertThat(volumes(console))
                .map(one -> one.name() + " " + one.location() + " " + one.config().get("user.note"))
                .containsExactlyInAnyOrder("data m2 kept", "copy m2 kept");
    }

    private static Path write(Path file, byte[] content) {
        try {
            return Files.write(file, content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String refusal(LiveRequests console, PlanRequest request) {
        var outcome = console.attempt(console.plan(request));
        assertThat(outcome.isDone()).isFalse();
        return LiveRequests.said(outcome.remarks());
    }

    /// @param reported is called at each report of progress
    private static Outcome attempt(
            LiveRequests console, PlanRequest request, BooleanSupplier stopped, Runnable reported) {
        var plan = console.plan(request);
        var progress =
                new PlannedChange.Progress() {
                    @Override
                    public void tell(Phrase what, double share) {
                        reported.run();
                    }

                    @Override
                    public void tell(Object row, PlanSheet.State state) {
                        // not shown
                    }

                    @Override
                    public boolean isStopped() {
                        return stopped.getAsBoolean();
                    }
                };
        return new PlanRunner(console.client, () -> ConnectionMark.NONE)
                .run(plan, Consent.to(plan), progress);
    }
}
