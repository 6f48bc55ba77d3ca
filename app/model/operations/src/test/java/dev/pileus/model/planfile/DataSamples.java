package dev.pileus.model.planfile;

import dev.pileus.client.Timeouts;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.model.backup.files.ArchivedTree;
import dev.pileus.model.backup.job.BackupRequest;
import dev.pileus.model.backup.job.PruneRequest;
import dev.pileus.model.backup.proof.BackupProof;
import dev.pileus.model.backup.proof.ProofRequest;
import dev.pileus.model.backup.putback.PutBackSamples;
import dev.pileus.model.backup.restore.BackupLocation;
import dev.pileus.model.backup.restore.ImportTarget;
import dev.pileus.model.backup.restore.RestoreMapping;
import dev.pileus.model.backup.restore.RestoreRequest;
import dev.pileus.model.backup.restore.RestoreSelection;
import dev.pileus.model.backup.restore.SampleBackup;
import dev.pileus.model.backup.retention.PrunePlan;
import dev.pileus.model.backup.retention.Retention;
import dev.pileus.model.backup.retention.RetentionDecision;
import dev.pileus.model.backup.retention.RetentionPolicy;
import dev.pileus.model.backup.run.BackupSettings;
import dev.pileus.model.backup.run.Consistency;
import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.LxdStandIn;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.OwnIdentity;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.planfile.RequestSamples.Sample;
import dev.pileus.model.transfer.OtherCluster;
import dev.pileus.model.transfer.TransferFacts;
import dev.pileus.model.transfer.TransferOptions;
import dev.pileus.model.transfer.TransferOptions.Kind;
import dev.pileus.model.transfer.TransferOptions.Mode;
import dev.pileus.model.transfer.TransferRequest;
import dev.pileus.model.transfer.VolumeTransferRequest;
import dev.pileus.trust.ClientCertificates;
import dev.pileus.trust.Fingerprint;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The samples of transfers and of the requests about backups.
final class DataSamples {
    static final Guest WEB =
            Guest.running("web").on("m2").device("root", "type=disk", "path=/", "pool=local");

    private DataSamples() {}

    static ClusterImage source() {
        return SamplePlans.image(cluster().add(WEB));
    }

    static ClusterImage target() {
        return cluster().imageWithCertificate("b".repeat(64));
    }

    private static Scene cluster() {
        return Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3")
                .pool("local", "btrfs")
                .project("default", Map.of());
    }

    /// Returns a transfer of `web` to the member m3 of [#target].
    static TransferRequest transfer(Kind kind, Path folder) {
        return new TransferRequest(
                new InstanceKey("default", "web"),
                new OtherCluster("unix:" + folder.resolve("no-b"), "b".repeat(64)),
                new TransferOptions(
                        kind,
                        Mode.PUSH,
                        new ImportTarget("default", "web", "local", "m3"),
                        folder));
    }

    static List<Sample> transfers(Path folder) {
        var move = transfer(Kind.MOVE, folder);
        var volume =
                new VolumeTransferRequest(
                        new Entity.Volume("local", "default", "data", "m1"),
                        move.target(),
                        new ImportTarget("default", "data", "local", "m3"),
                        folder);
        return List.of(
                new Sample(
                        "transfer",
                        move,
                        TransferFacts.of(move, source(), target()),
                        Set.of("m2"),
                        true),
                new Sample(
                        "volume-transfer",
                        volume,
                        TransferFacts.of(volume, source(), target()),
                        Set.of("m1"),
                        true));
    }

    /// Reads the samples from a backup of `web` and from a stand-in, which has ended when they run.
    static List<Sample> backups(Path folder) throws IOException {
        var from = BackupLocation.of(new SampleBackup().add(WEB).write(folder.resolve("backup")));
        var restore =
                new RestoreRequest(
                        from,
                        RestoreSelection.instance("", "web"),
                        RestoreMapping.NONE,
                        "",
                        true,
                        false);
        var proof =
                new BackupProof(
                        from,
                        new ProofRequest(
                                BackupScope.EVERYTHING,
                                "true",
                                ProofRequest.LIMIT,
                                "",
                                "m3",
                                false));
        var archive =
                ArchivedTree.instance(Map.of())
                        .file("motd", "hello")
                        .write(folder.resolve("files"));
        var putBack = PutBackSamples.request(archive, "/motd");
        var policy = new RetentionPolicy(1, 0, 0, 0);
        var backup =
                new BackupRequest(
                        new BackupSettings(
                                folder.resolve("new"),
                                BackupScope.EVERYTHING,
                                "",
                                new Consistency(Consistency.Mode.SNAPSHOT, 120, "", "")),
                        policy);
        try (var lxd = new LxdStandIn(LxdStandIn.Release.LXD_6_9)) {
            lxd.answer("/1.0/instances", List.of());
            lxd.answer("/1.0/storage-pools/local/volumes/custom", List.of());
            lxd.answer("/1.0/storage-pools/local/volumes", List.of());
            var sources = sources(lxd, folder.resolve("console"));
            try (var _ = sources.connection()) {
                return List.of(
                        new Sample(
                                "restore",
                                restore,
                                Planner.read(restore, sources, target()),
                                Set.of("m2"),
                                true),
                        new Sample(
                                "backup-proof",
                                proof,
                                Planner.read(proof, sources, target()),
                                Set.of("m3"),
                                true),
                        new Sample(
                                "put-back",
                                putBack,
                                PutBackSamples.facts(
                                        putBack, archive, source(), Map.of(), List.of()),
                                Set.of("m2"),
                                true),
                        new Sample(
                                "backup",
                                backup,
                                Planner.read(backup, sources, source()),
                                Set.of(),
                                false),
                        prune(
                                new PruneRequest(folder.resolve("gone").toString(), policy),
                                Path.of(from.folder())));
            }
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    /// Returns the sample of a plan that deletes a backup, in a folder that has since vanished.
    private static Sample prune(PruneRequest request, Path backup) {
        var retention =
                new Retention(
                        new BackupFolder(Path.of(request.folder())),
                        backup.resolveSibling("console"),
                        request.retention(),
                        SamplePlans.CLOCK,
                        _ -> Optional.of("own"));
        var deleted =
                new RetentionDecision(BackupFolder.readOne(backup), List.of(), List.of(), false);
        var facts =
                PlanFacts.of(source(), "")
                        .with(request, new PrunePlan(retention, List.of(deleted), false));
        return new Sample("prune", request, facts, Set.of(), false);
    }

    private static Sources sources(LxdStandIn lxd, Path home) throws IOException {
        var clock = SamplePlans.CLOCK;
        var book = ConnectionBook.in(home);
        var own = new OwnIdentity(home, new ClientCertificates(clock, new SecureRandom()), "test");
        var connector =
                new Connector(book, () -> new FoundRemotes(List.of(), List.of()), own, clock);
        try (var client = lxd.client()) {
            var endpoint = client.firstEndpoint();
            var saved =
                    new SavedConnection(
                            "a", List.of(endpoint), Optional.empty(), new IdentityChoice.Own(), "");
            var pin = Fingerprint.of(connector.presentedBy(saved, endpoint, Timeouts.DEFAULT));
            lxd.answer(
                    "/1.0",
                    Map.of(
                            "auth",
                            "trusted",
                            "environment",
                            Map.of("server", "lxd", "certificate_fingerprint", pin.hex())));
            for (var member : List.of("m2", "m3")) {
                lxd.answer(
                        "/1.0/cluster/members/" + member,
                        Map.of("server_name", member, "url", endpoint.toString()));
            }
            var opened = (Opening.Opened) connector.open(saved.pinned(pin));
            return new Sources(opened.cluster(), "", book, connector, clock);
        }
    }
}
