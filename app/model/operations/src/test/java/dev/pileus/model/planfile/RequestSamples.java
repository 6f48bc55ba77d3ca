package dev.pileus.model.planfile;

import dev.pileus.api.Instance;
import dev.pileus.api.yaml.YamlReader;
import dev.pileus.model.backup.restore.BackupLocation;
import dev.pileus.model.balance.moves.BalanceRequest;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.work.ConsoleProcess;
import dev.pileus.model.cluster.work.ShutdownRecord;
import dev.pileus.model.cluster.work.WorkClaim;
import dev.pileus.model.cluster.work.WorkRecord;
import dev.pileus.model.cluster.work.WorkRecords;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.forecast.move.MoveMark;
import dev.pileus.model.instances.apart.ApartRequest;
import dev.pileus.model.instances.forms.TagRequest;
import dev.pileus.model.instances.mover.FinishMoveRequest;
import dev.pileus.model.join.JoinScene;
import dev.pileus.model.join.MembershipRequest;
import dev.pileus.model.members.MemberRequest;
import dev.pileus.model.members.ReleaseWorkRequest;
import dev.pileus.model.repair.certificates.ClusterCertificateRequest;
import dev.pileus.model.repair.certificates.RenewalScene;
import dev.pileus.model.settings.certificates.AcmeChange;
import dev.pileus.model.settings.certificates.AcmeRequest;
import dev.pileus.model.settings.certificates.CertificateChange;
import dev.pileus.model.settings.certificates.CertificateReplacement;
import dev.pileus.model.shutdown.ShutdownRequest;
import dev.pileus.model.shutdown.StartupRequest;
import dev.pileus.trust.Authority;
import dev.pileus.trust.IdentityFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// At least one request of every kind, each with a plan that can run.
final class RequestSamples {
    /// The members that the samples of [ReleasedPlans] occupy, then the samples; all others occupy
    /// none. The instance `web` is on m2; the other instances and the volumes are on m1.
    private static final String OCCUPIED =
            """
            m1: group-create instance-rename member-add-to-group
            m1: volume-create volume-resize volume-revert volume-snapshot
            m2: archive-export archive-import-instance archive-import-volume iso-upload
            m2: config-of-member member-edit member-set-domain
            m2: copy-publish copy-rebuild copy-to-pool copy-to-project
            m2: instance-revert instance-snapshot
            m3: instance-create
            m1 m2: instance-delete volume-copy volume-move
            m1 m3: group-edit
            m2 m3: copy-from-snapshot instance-move
            m1 m2 m3 m4: definition-define-network definition-define-pool member-remove
            m1 m2 m3 m4: definition-delete-network definition-delete-storage-pool
            m1 m2 m3 m4: member-evacuate member-evacuate-stop member-restore
            """;

    /// The worst that each sample does to users. A new sample needs an entry.
    private static final String HARMS =
            """
            LOSS copy-rebuild definition-delete-image definition-delete-storage-pool
            LOSS instance-delete instance-delete-snapshot instance-revert prune
            LOSS replace volume-batch volume-delete volume-delete-snapshot volume-revert
            CHANGE put-back
            OUTAGE access-revoke-client config-of-instance
            OUTAGE instance-change-power-freeze instance-change-power-stop member-evacuate-stop
            OUTAGE acme certificate config-of-profile shutdown
            CHANGE copy-to-pool
            INTERRUPTION copy-to-project instance-change-power-restart
            INTERRUPTION member-certificate restart-daemon
            INTERRUPTION balance instance-move join member-evacuate member-restore transfer
            INTERRUPTION member-evacuate-several member-restore-several
            NONE member-remove
            NONE access-issue-token access-restrict-client access-revoke-trust-token apart
            NONE archive-export archive-import-instance archive-import-volume backup backup-proof
            NONE cluster-form cluster-revoke-token config-of-image config-of-member
            NONE config-of-network config-of-pool config-of-project
            NONE copy-from-snapshot copy-publish definition-create-profile
            NONE definition-create-project definition-define-network definition-define-pool
            NONE definition-delete-network definition-delete-profile definition-delete-project
            NONE finish-move field-edit group-create group-delete group-edit image-add-alias image-copy
            NONE image-download image-remove-alias image-upload instance-change-power-start
            NONE instance-change-power-unfreeze instance-create instance-rename instance-snapshot
            NONE iso-eject iso-upload member-add-to-group member-edit member-set-domain
            NONE resource-create resource-delete resource-edit restore schedule settings
            NONE settings-healing tags volume-attach volume-copy volume-create volume-detach
            NONE volume-move volume-resize volume-snapshot volume-transfer
            NONE release startup warning-acknowledge warning-delete
            """;

    /// A request with the facts for its plan.
    ///
    /// @param heldMembers the members whose turn in a rolling maintenance refuses it
    /// @param needsRight whether an identity without permissions is refused
    record Sample(
            String name,
            PlanRequest request,
            PlanFacts facts,
            Set<String> heldMembers,
            boolean needsRight) {
        Harm harm() {
            return HARMS.lines()
                    .map(line -> List.of(line.split(" ", -1)))
                    .filter(words -> words.contains(name))
                    .map(words -> Harm.valueOf(words.getFirst()))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("Add " + name + " to HARMS"));
        }
    }

    private RequestSamples() {}

    /// Returns the samples, whose files lie in the folder.
    static List<Sample> all(Path folder) throws IOException {
        var all = new ArrayList<>(released(folder));

        all.add(certificateFiles(folder));
        all.add(memberCertificate(folder));
        all.add(
                new Sample(
                        "restart-daemon",
                        RenewalScene.RESTART,
                        new RenewalScene(folder).restartFacts(),
                        Set.of("m2"),
                        true));
        all.add(acme());
        all.addAll(joins(folder));
        all.addAll(shutdowns(folder));
        all.add(balance());
        all.addAll(severalMembers());
        all.add(finishMove());
        all.add(release());
        all.add(apart());
        all.add(tags());
        all.addAll(DataSamples.transfers(folder));
        all.addAll(DataSamples.backups(folder));
        return all;
    }

    private static List<Sample> released(Path folder) throws IOException {
        var occupied = new HashMap<String, Set<String>>();
        for (var line : OCCUPIED.lines().toList()) {
            var parts = line.split(": ", 2);
            for (var name : parts[1].split(" ", -1)) {
                occupied.put(name, Set.of(parts[0].split(" ", -1)));
            }
        }
        var lab = "unix://" + folder.resolve("no-lab");
        var samples = new ArrayList<Sample>();
        for (var file : List.of("requests.yaml", "requests-2.yaml")) {
            var text =
                    Files.readString(ReleasedPlans.INPUTS.resolve(file))
                            .replaceAll("file: ([\\w.]+)", "file: '" + folder + "/$1'");
            for (var entry : YamlReader.read(text).entries().entrySet()) {
                var request = ReleasedPlans.request(entry.getValue());
                samples.add(
                        new Sample(
                                entry.getKey(),
                                request,
                                ReleasedPlans.facts(request, lab),
                                occupied.getOrDefault(entry.getKey(), Set.of()),
                                true));
            }
        }
        return samples;
    }

    private static Sample tags() {
        var image = SamplePlans.image(SamplePlans.scene().running("m1", "tagged"));
        var request =
                new TagRequest(
                        List.of(new InstanceKey("default", "tagged")), List.of("db"), List.of());
        return new Sample("tags", request, PlanFacts.of(image, ""), Set.of(), true);
    }

    private static Sample apart() {
        var image = SamplePlans.image(SamplePlans.scene().running("m1", "replica"));
        var request = new ApartRequest(List.of(new InstanceKey("default", "replica")), "db");
        return new Sample("apart", request, PlanFacts.of(image, ""), Set.of(), true);
    }

    private static Sample finishMove() {
        var key = new InstanceKey("default", "left");
        var mark =
                new MoveMark(
                        "1",
                        key,
                        "m1",
                        "m2",
                        List.of(key),
                        List.of(),
                        true,
                        Instant.EPOCH,
                        Map.of(),
                        Map.of(),
                        "admin@desk",
                        1,
                        Instant.EPOCH,
                        Instant.EPOCH);
        var image =
                SamplePlans.image(
                        SamplePlans.scene()
                                .add(Guest.stopped("left").with(MoveMark.KEY, mark.text())));
        return new Sample(
                "finish-move", new FinishMoveRequest(key), PlanFacts.of(image, ""), Set.of(), true);
    }

    private static Sample release() {
        var work =
                new WorkRecord(
                        "0000000a",
                        WorkClaim.of(WorkClaim.Kind.EVACUATION, "m9"),
                        new ConsoleProcess("admin@desk", 1),
                        "",
                        Instant.EPOCH,
                        Instant.EPOCH);
        var image =
                SamplePlans.image(SamplePlans.scene())
                        .withObservation(new WorkRecords(List.of(work)));
        return new Sample(
                "release",
                new ReleaseWorkRequest(work.id()),
                PlanFacts.of(image, ""),
                Set.of(),
                true);
    }

    private static List<Sample> severalMembers() {
        var members = List.of("m2", "m4");
        var scene = SamplePlans.scene().status("Online", "m4");
        var online = SamplePlans.image(scene);
        var away = Guest.running("away").on("m3").with(Instance.EVACUATE_ORIGIN, "m4");
        var evacuated = SamplePlans.image(scene.status("Evacuated", "m2", "m4").add(away));
        var all = Set.of("m1", "m2", "m3", "m4");
        return List.of(
                new Sample(
                        "member-evacuate-several",
                        MemberRequest.evacuation(members, EvacuationMode.AUTOMATIC, List.of()),
                        PlanFacts.of(online, ""),
                        all,
                        true),
                new Sample(
                        "member-restore-several",
                        MemberRequest.restore(members, RestoreMode.EVERYTHING),
                        PlanFacts.of(evacuated, ""),
                        all,
                        true));
    }

    private static Sample balance() {
        var image = SamplePlans.image(SamplePlans.scene().uses("m2", 8, 0).uses("m3", 0, 0));
        var web = new InstanceKey("default", "web");
        var move = new BalanceRequest.Move(web, "m2", "m3", false, BalanceRequest.Reason.MEMORY);
        return new Sample(
                "balance",
                new BalanceRequest(List.of(move)),
                PlanFacts.of(image, ""),
                Set.of("m2", "m3"),
                true);
    }

    private static Sources sources(Path folder) throws IOException {
        return new Sources(
                ReleasedPlans.unanswered(folder),
                "",
                ConnectionBook.in(folder.resolve("console")),
                ReleasedPlans.connector(),
                SamplePlans.CLOCK);
    }

    private static List<Sample> shutdowns(Path folder) throws IOException {
        var image = SamplePlans.image(SamplePlans.scene());
        var shutdown = new ShutdownRequest(false);
        var facts = Planner.read(shutdown, sources(folder), image);
        var job =
                new WorkRecord(
                        "0000000b",
                        WorkClaim.ofAll(WorkClaim.Kind.SHUTDOWN),
                        new ConsoleProcess("admin@desk", 1),
                        "",
                        Instant.EPOCH,
                        Instant.EPOCH);
        var noted = ShutdownRecord.of(job).withInstances(List.of("web"), List.of());
        var down = image.withObservation(new WorkRecords(List.of(), Optional.of(noted)));
        var all = Set.of("m1", "m2", "m3");
        return List.of(
                new Sample("shutdown", shutdown, facts, all, true),
                new Sample("startup", StartupRequest.USUAL, facts.at(down), all, true));
    }

    private static List<Sample> joins(Path folder) throws IOException {
        var image = DataSamples.source();

        var sources = sources(folder);
        var join = new MembershipRequest.Join(JoinScene.target(), "rack-c", List.of("gpu"));
        var replace =
                new MembershipRequest.Replace(
                        JoinScene.target(), Optional.of(BackupLocation.of(folder)));
        var facts =
                PlanFacts.of(image, "")
                        .with(join, JoinScene.plan(join, sources, image))
                        .with(replace, JoinScene.plan(replace, sources, image));
        return List.of(
                new Sample("join", join, facts, Set.of("m1", "m2", "m3"), true),
                new Sample("replace", replace, facts, Set.of("m1", "m2", "m3"), true));
    }

    private static Sample certificateFiles(Path folder) throws IOException {
        var image = SamplePlans.image(SamplePlans.scene().certificate("client", "laptop"));
        var next = CertificateReplacement.generate(image, SamplePlans.CLOCK, new SecureRandom());
        var files = IdentityFiles.named(folder.resolve("pair"), "cluster");
        files.save(next);
        var request = ClusterCertificateRequest.of(files.certificate(), files.key());
        var client = new CertificateChange.Client(SamplePlans.CLOCK, _ -> {}, _ -> {});
        var facts = request.facts(PlanFacts.of(image, ""), next, client, (_, _) -> {});
        return new Sample("certificate", request, facts, Set.of("m1", "m2", "m3"), true);
    }

    private static Sample memberCertificate(Path folder) throws IOException {
        var facts = new RenewalScene(folder).facts();
        var members = Set.of("m1", "m2", "m3");
        return new Sample("member-certificate", RenewalScene.REQUEST, facts, members, true);
    }

    private static Sample acme() {
        var image =
                SamplePlans.image(
                        SamplePlans.scene().extension("acme").certificate("client", "laptop"));
        var request =
                new AcmeRequest(
                        "prod.test", "ann@prod.test", "https://ca.test/dir", Optional.empty());
        var client = new AcmeChange.Client(Optional.empty(), Authority.SYSTEM, (_, _) -> {});
        var facts = request.facts(PlanFacts.of(image, ""), client);
        return new Sample("acme", request, facts, Set.of("m1", "m2", "m3"), true);
    }
}
