package dev.pileus.model.backup.putback;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.model.backup.job.BackupRequest;
import dev.pileus.model.backup.restic.ResticStore;
import dev.pileus.model.backup.restore.BackupLocation;
import dev.pileus.model.backup.retention.RetentionPolicy;
import dev.pileus.model.backup.run.BackupSettings;
import dev.pileus.model.backup.run.Consistency;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.backup.worth.ProofResult;
import dev.pileus.model.backup.worth.ProofResults;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.Sources;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.readback.Reading;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.OwnIdentity;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LockedFile;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import dev.pileus.testkit.RealRestic;
import dev.pileus.testkit.ResticRepository;
import dev.pileus.trust.ClientCertificates;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Puts files of a real backup back, and looks at them from inside the instance.
@RealContainers
class PutBackIT {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());
    private static final String SET_UP =
            """
            mkdir -p /srv/site/logs /srv/site/moved /elsewhere; cd /srv/site
            for name in changed deleted reowned same logs/day moved/page; do echo $name >$name; done
            head -c 3000000 /dev/urandom >large; : >empty; ln large twin; ln -s same link; ln -s same gone
            chown 33:34 changed deleted reowned logs; chmod 640 changed reowned; chmod 750 logs
            touch -t 202001020304 changed
            mkdir -p /bits/setgid /bits/sticky; chmod 2775 /bits/setgid; chmod 1777 /bits/sticky
            """;
    private static final String HARM =
            """
            cd /srv/site; echo CHANGED >changed; chown 0:0 changed; echo new >new
            rm -r deleted logs moved large twin empty link gone; ln -s new link; ln -s /elsewhere moved
            chown 7:7 reowned; chmod 666 reowned; chmod 700 .
            """;
    private static final String STATE =
            """
            cd /srv/site; files='changed deleted reowned same large twin empty logs/day'
            stat -c '%n %u:%g %a' . logs $files; md5sum $files; readlink link; readlink gone
            stat -c %Y changed; stat -c %i same; stat -c %h large
            """;

    @TempDir Path home;
    @TempDir Path folder;

    @Test
    @RealIncus
    void onIncus() throws Exception {
        try (var cluster = IncusCluster.start(ClusterOptions.size(1))) {
            cluster.client(
                    "profile",
                    "set",
                    "default",
                    "security.idmap.isolated=true",
                    "security.privileged=false");
            exercise(cluster, true);
        }
    }

    @Test
    @RealLxd
    void onLxd() throws Exception {
        try (var cluster = LxdCluster.start(ClusterOptions.size(1))) {
            exercise(cluster, false);
        }
    }

    @Test
    @RealPileus
    void onOurEngine() throws Exception {
        try (var cluster = PileusCluster.start(ClusterOptions.size(1))) {
            exercise(cluster, true);
        }
    }

    @Test
    @RealIncus
    @RealRestic
    void fromAResticRepository() throws Exception {
        var repository = new ResticRepository(folder);
        var store = repository.location();
        ResticStore.of(store, home, repository.variables()).access().save();
        try (var cluster = IncusCluster.start(ClusterOptions.size(1))) {
            cluster.launch("web", "m1");
            inside(cluster, SET_UP);
            var saved = inside(cluster, STATE);
            var sources = connect(cluster);
            try (var _ = sources.connection()) {
                var settings =
                        new BackupSettings(store, BackupScope.EVERYTHING, "", Consistency.DEFAULT);
                run(sources, plan(sources, new BackupRequest(settings, RetentionPolicy.KEEP_ALL)));
                inside(cluster, HARM + "rm moved");

                run(sources, plan(sources, requestFrom(store, "/srv/site")));

                assertThat(inside(cluster, STATE)).isEqualTo(saved);
            }
        }
    }

    private void exercise(RealCluster cluster, boolean setsSetuid) throws Exception {
        cluster.launch("web", "m1");
        inside(cluster, SET_UP + "echo old >/program; chown 33:34 /program; chmod 4755 /program");
        inside(cluster, "mkdir /acl");
        var edited = new LockedFile(cluster, "web", "/acl/edited").create("old");
        var deleted = new LockedFile(cluster, "web", "/acl/deleted").create("old");
        var saved = inside(cluster, STATE);
        var sources = connect(cluster);
        try (var _ = sources.connection()) {
            var settings = new BackupSettings(folder, BackupScope.EVERYTHING, "");
            run(sources, plan(sources, new BackupRequest(settings, RetentionPolicy.KEEP_ALL)));
            inside(cluster, HARM);
            var harmed = inside(cluster, "ls -AlR /srv");

            keepsTheGroupOutAndTheLinks(sources, edited, deleted);
            refusesADamagedArchive(sources);
            assertThat(inside(cluster, "ls -AlR /srv")).isEqualTo(harmed);

            var overtaken = plan(sources, request("/srv/site"));
            inside(cluster, "ln -s /elsewhere /srv/site/logs");
            assertFails(sources, overtaken, "/srv/site/logs has changed");
            assertThat(inside(cluster, "rm /srv/site/logs; cat /srv/site/changed"))
                    .contains("CHANGED");

            var plan = plan(sources, request("/srv/site"));
            run(sources, plan);
            assertThat(inside(cluster, STATE)).isEqualTo(saved);
            assertThat(
                            inside(
                                            cluster,
                                            "cat /srv/site/new; ls -A /elsewhere; find /srv -name '.pileus*'")
                                    .strip())
                    .isEqualTo("new");

            inside(cluster, "echo CHANGED >/srv/site/changed; chmod 600 /srv/site/reowned");
            var finding =
                    ((PutBackPlan) plan).task().check(new Reading(sources.connection().api()));
            assertThat(ENGLISH.text(finding.text()))
                    .endsWith(": /srv/site/changed, /srv/site/reowned");

            inside(cluster, HARM + "echo new >/program; chmod 4755 /program; rm -r /bits");
            cluster.client("stop", "web", "--force");
            run(sources, plan(sources, request("/srv/site")));
            var program = plan(sources, request("/program", "/bits"));
            if (setsSetuid) {
                run(sources, program);
            } else {
                assertFails(sources, program, "/bits/setgid, /bits/sticky, /program");
            }
            cluster.client("start", "web");
            assertThat(inside(cluster, STATE)).isEqualTo(saved);
            assertThat(inside(cluster, "stat -c '%u %a' /program; cat /program").strip())
                    .isEqualTo("33 4755\n" + (setsSetuid ? "old" : "new"));
            assertThat(inside(cluster, "stat -c %a /bits/*").strip())
                    .isEqualTo(setsSetuid ? "2775\n1777" : "775\n777");
            asksIfTheBackupHasFailedItsTest(sources);
        }
    }

    private void keepsTheGroupOutAndTheLinks(Sources sources, LockedFile edited, LockedFile deleted)
            throws InterruptedException {
        var cluster = edited.cluster();
        inside(cluster, "cd /acl; echo and longer >>edited; ln edited /linked; rm deleted");

        run(sources, plan(sources, request("/acl")));

        assertThat(edited.readAsGroup()).contains("Permission denied");
        assertThat(deleted.readAsGroup()).contains("Permission denied");

        assertThat(inside(cluster, "cd /acl; cat /linked deleted; stat -c %a edited deleted"))
                .isEqualTo("old\nold\n660\n600");
    }

    private void asksIfTheBackupHasFailedItsTest(Sources sources) throws InterruptedException {
        var untested = (PutBackPlan) plan(sources, request("/acl"));
        var backup = untested.task().archive().backup();
        var web = ProofResult.Tested.of(backup, untested.task().archive().item());
        ProofResults.of(home, backup.store())
                .add(
                        new ProofResult(
                                web,
                                backup.startedAt(),
                                backup.startedAt(),
                                ProofResult.Verdict.CHECK_FAILED),
                        _ -> true);

        var failed = (PutBackPlan) plan(sources, request("/acl"));

        assertThat(untested.acknowledgement()).isEmpty();
        assertThat(failed.acknowledgement()).isPresent();
        assertThat(ENGLISH.text(failed.cautions().getFirst().headline()))
                .contains("failed its test");
    }

    /// Changes a byte after the plan was made.
    private void refusesADamagedArchive(Sources sources) throws Exception {
        var plan = plan(sources, request("/srv/site"));
        var archive = ((PutBackPlan) plan).task().archive();
        var file = folder.resolve(archive.backup().name()).resolve(archive.item().file());
        var whole = Files.readAllBytes(file);
        var damaged = whole.clone();
        damaged[4]++; // gzip's time, which only the backup's checksum covers
        Files.write(file, damaged);
        assertFails(sources, plan, "checksum");
        Files.write(file, whole);
        archive.backup().mark(false);
    }

    private PutBackRequest request(String... paths) {
        return requestFrom(folder.toString(), paths);
    }

    private static PutBackRequest requestFrom(String store, String... paths) {
        return new PutBackRequest(
                new BackupLocation(store, "latest", ""),
                "default/web",
                new InstanceKey("default", "web"),
                List.of(paths));
    }

    private static PlannedChange plan(Sources sources, PlanRequest request)
            throws InterruptedException {
        var image =
                FreshImage.read(
                        sources.connection().api(),
                        EnumSet.allOf(Part.class),
                        Duration.ofMinutes(1),
                        sources.clock());
        return Planner.plan(request, Planner.read(request, sources, image));
    }

    private static void run(Sources sources, PlannedChange plan) {
        PlanRunner.of(sources.connection()).runOrThrow(plan, Consent.to(plan));
    }

    private static void assertFails(Sources sources, PlannedChange plan, String words) {
        assertThatThrownBy(() -> run(sources, plan))
                .isInstanceOfSatisfying(
                        FailedException.class,
                        failure -> assertThat(ENGLISH.text(failure.words())).contains(words));
    }

    private static String inside(RealCluster cluster, String script) {
        return cluster.client("exec", "web", "--", "sh", "-ec", script);
    }

    private Sources connect(RealCluster cluster) throws Exception {
        var clock = Clock.systemUTC();
        var book = ConnectionBook.in(home);
        var own = new OwnIdentity(home, new ClientCertificates(clock, new SecureRandom()), "test");
        var connector =
                new Connector(book, () -> new FoundRemotes(List.of(), List.of()), own, clock);
        var token = cluster.issueTrustToken("files");
        var opened =
                (Opening.Opened)
                        connector.openWithToken(Connector.connection(token).orElseThrow(), token);
        return new Sources(opened.cluster(), "", book, connector, clock);
    }
}
