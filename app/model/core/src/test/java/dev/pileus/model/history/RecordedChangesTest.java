package dev.pileus.model.history;

import static dev.pileus.model.history.RecordingBench.DEPLOY;
import static dev.pileus.model.history.RecordingBench.LAPTOP;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.resources.ResourceLists;
import dev.pileus.model.resources.SampleKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What a history says about events, changed values and gaps.
class RecordedChangesTest {
    private static final String PROFILE = "/1.0/profiles/default";
    private static final String WEB = "/1.0/instances/web";

    @TempDir private Path folder;
    private RecordingBench bench;

    @BeforeEach
    void open() {
        bench = new RecordingBench(folder);
        bench.profile.put("limits.memory", "2GiB");
        bench.instance("web", "node2", 103, Map.of("limits.cpu", "1"));
        bench.open();
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void joinsAChangeWithItsAuthorWhicheverComesFirst() throws Exception {
        bench.event("profile-updated", PROFILE, DEPLOY);
        bench.show();
        bench.profile.put("limits.memory", "4GiB");
        bench.show();
        bench.instance("web", "node2", 103, Map.of("boot.autostart", "true"));
        bench.show();
        bench.event("instance-updated", WEB, LAPTOP);
        bench.run(Duration.ofMinutes(1));
        assertThat(bench.lines())
                .containsExactly(
                        "Changed profile default: limits.memory 2GiB → 4GiB @ci-deploy",
                        "Changed instance web: boot.autostart not set → true"
                                + " · limits.cpu 1 → not set @laptop-ops");
    }

    @Test
    void recordsARegisteredKindWithItsProject() throws Exception {
        bench.observed = image -> SampleKind.listed(image, "old");
        bench.show();
        bench.event("network-sample-updated", SampleKind.LIST + "/web?project=shop", DEPLOY);
        bench.observed = image -> SampleKind.listed(image, "new");
        bench.show();

        assertThat(bench.lines())
                .singleElement()
                .asString()
                .contains("history.noun.network-sample", "old → new @ci-deploy");
        assertThat(EventNames.name(bench.entries().getFirst().subject())).isEqualTo("br0/web");
        assertThat(bench.entries().getFirst().subject().project()).isEqualTo("shop");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void listsAResourceAsNewInAGapOnlyIfItsKindWasRecordedBefore(boolean recorded)
            throws Exception {
        bench.observed = image -> ResourceLists.add(image, new SampleKind(), List.of());
        bench.show();
        bench.close();
        if (!recorded) {
            try (var database =
                    DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("cluster.db"))) {
                Sql.run(database, "DELETE FROM known WHERE kind = 'OTHER'");
            }
        }
        bench.now = bench.now.plusSeconds(60);
        bench.observed = image -> SampleKind.listed(image, "old");
        bench.open();

        assertThat(bench.entries().getLast().content())
                .isInstanceOfSatisfying(
                        RecordedEntry.Gap.class,
                        gap -> assertThat(gap.counts()).hasSize(recorded ? 1 : 0));
    }

    @Test
    void blamesNeitherOfTwoPossibleAuthors() throws Exception {
        bench.event("profile-updated", PROFILE, DEPLOY);
        bench.event("profile-updated", PROFILE, LAPTOP, "node2", Map.of());
        bench.profile.put("limits.memory", "4GiB");
        bench.show();
        assertThat(bench.lines())
                .containsExactly(
                        "Changed profile default @ci-deploy",
                        "Changed profile default @laptop-ops",
                        "Changed profile default: limits.memory 2GiB → 4GiB");
    }

    @Test
    void doesNotBlameALaterAuthorForAnUnexplainedChange() throws Exception {
        bench.profile.put("limits.memory", "4GiB");
        bench.show();
        bench.run(Duration.ofSeconds(20));
        bench.event("profile-updated", PROFILE, DEPLOY);
        bench.profile.put("limits.memory", "8GiB");
        bench.show();
        assertThat(bench.lines())
                .containsExactly(
                        "Changed profile default: limits.memory 2GiB → 4GiB",
                        "Changed profile default: limits.memory 4GiB → 8GiB @ci-deploy");
    }

    @Test
    void aProfileOfThousandsOfInstancesChangesInOneEntry() throws Exception {
        var names = IntStream.range(0, 3000).mapToObj(number -> "i" + number).toList();
        names.forEach(name -> bench.instance(name, "node1", 103, Map.of()));
        bench.show();
        bench.profile.put("limits.memory", "4GiB");
        for (var name : names) {
            bench.instance(name, "node1", 103, Map.of("volatile.uuid", name));
            bench.event("instance-updated", "/1.0/instances/" + name, DEPLOY);
        }
        bench.event("profile-updated", PROFILE, DEPLOY);
        bench.run(Duration.ofMinutes(1));
        assertThat(bench.lines())
                .containsExactly("Changed profile default: limits.memory 2GiB → 4GiB @ci-deploy");
    }

    @Test
    void namesTheAuthorOfAnInstanceChangeRightAfterAProfileChange() throws Exception {
        bench.event("instance-updated", WEB, "");
        bench.event("profile-updated", PROFILE, DEPLOY);
        bench.show();
        bench.event("instance-updated", WEB, LAPTOP);
        bench.instance("web", "node2", 103, Map.of("limits.cpu", "2"));
        bench.run(Duration.ofMinutes(1));
        assertThat(bench.lines())
                .containsExactly(
                        "Changed profile default @ci-deploy",
                        "Changed instance web: limits.cpu 1 → 2 @laptop-ops");
    }

    @Test
    void keepsAnUpdateWhoseValuesWereNeverSeen() throws Exception {
        bench.event("instance-updated", WEB, LAPTOP);
        bench.close();
        assertThat(bench.lines()).containsExactly("Changed instance web @laptop-ops");
    }

    @Test
    void recordsTheEventsOfAllMembersForOneChangeOnce() throws Exception {
        for (var member : List.of("node1", "node2", "node1")) {
            bench.event("network-created", "/1.0/networks/lan", LAPTOP, member, Map.of());
        }
        bench.show();
        assertThat(bench.lines()).containsExactly("Created network lan @laptop-ops");
    }

    @Test
    void namesCertificatesThatAreNewOrDeleted() throws Exception {
        bench.event("certificate-created", "/1.0/certificates/" + "d".repeat(64), DEPLOY);
        bench.show();
        bench.clients.put("d".repeat(64), "backup");
        bench.clients.remove(DEPLOY);
        bench.event("certificate-deleted", "/1.0/certificates/" + DEPLOY, DEPLOY);
        bench.show();
        assertThat(bench.lines())
                .containsExactly(
                        "Created certificate backup @ci-deploy",
                        "Deleted certificate ci-deploy @ci-deploy");
    }

    @Test
    void recordsRenamesMovesAndGroups() throws Exception {
        bench.event("instance-renamed", WEB, LAPTOP, "node2", Map.of("old_name", "www"));
        bench.event("instance-migrated", WEB, LAPTOP);
        bench.event("cluster-group-updated", "/1.0/cluster/groups/gpu", DEPLOY);
        bench.instance("web", "node1", 103, Map.of("limits.cpu", "1"));
        bench.secondGroups = List.of("gpu", "default");
        bench.show();
        assertThat(bench.lines())
                .containsExactly(
                        "Renamed instance web: name www → web @laptop-ops",
                        "Migrated instance web: location node2 → node1 @laptop-ops",
                        "Changed group gpu @ci-deploy",
                        "Changed member node2: groups default → default, gpu @ci-deploy");
    }

    @Test
    void aDeadMemberChangesNoSettingOfItsInstancesOrOfTheServer() throws Exception {
        bench.settings.put("core.https_address", "10.0.0.2:8443");
        bench.answering = "node2";
        bench.show();
        bench.secondStatus = "Offline";
        bench.instance("web", "node2", 112, Map.of());
        bench.settings.put("core.https_address", "10.0.0.1:8443");
        bench.answering = "node1";
        bench.show();
        bench.close();
        bench.open();
        bench.secondStatus = "Online";
        bench.instance("web", "node2", 103, Map.of("limits.cpu", "1"));
        bench.show();
        assertThat(bench.lines()).containsExactly("node2 is Offline", "node2 is Online");
    }

    @Test
    void tellsTheNetDifferenceOfTheTimeInWhichTheConsoleWasClosed() throws Exception {
        bench.close();
        bench.now = bench.now.plus(Duration.ofHours(14));
        bench.instance("a", "node1", 103, Map.of());
        bench.instance("b", "node1", 103, Map.of());
        bench.instance("web", "node1", 102, Map.of("limits.cpu", "1"));
        bench.profile.put("limits.memory", "4GiB");
        bench.open();
        assertThat(bench.lines())
                .containsExactly(
                        "The console was closed for 14 hours: 2 instances are new"
                                + " · 1 instance changed · 1 profile changed");
        assertThat(EntryTexts.lines(bench.entries().getFirst()))
                .map(RecordingBench.ENGLISH::text)
                .contains(
                        "Changed profile default: limits.memory 2GiB → 4GiB",
                        "Changed instance web: location node2 → node1 · status Running → Stopped",
                        "Created instance a");
    }

    @Test
    void saysWhenAPartCouldNotBeComparedAndComparesItLater() throws Exception {
        bench.close();
        bench.now = bench.now.plus(Duration.ofHours(2));
        bench.instances.clear();
        bench.unread.add(
                new UnreadPart(UnreadPart.Part.INSTANCES, Trouble.refused(500, "timeout")));
        bench.open();
        assertThat(bench.lines())
                .containsExactly(
                        "The console was closed for 2 hours: not everything could be compared");
        bench.unread.clear();
        bench.show();
        assertThat(bench.lines())
                .containsExactly("The console was closed for 2 hours: 1 instance is gone");
    }

    @Test
    void aLostLinkAndASuspendedComputerLeaveGaps() throws Exception {
        var connected = bench.link;
        bench.link = new Link.Interrupted(new Trouble.NoAnswer("no answer"), bench.now);
        bench.show();
        bench.run(Duration.ofMinutes(5));
        bench.link = connected;
        bench.show();
        bench.instances.clear();
        bench.run(Duration.ofMinutes(1));
        bench.now = bench.now.plus(Duration.ofHours(3));
        bench.show();
        assertThat(bench.lines())
                .containsExactly(
                        "Connection lost: no answer",
                        "The cluster could not be read for 5 min: 1 instance is gone",
                        "The console was suspended for 3 hours: no net difference found");
        assertThat(bench.store.periods()).hasSize(3);
    }

    @Test
    void recordsWhatItSeesWhileNoEventsArrive() throws Exception {
        bench.link = new Link.Connected("node1", false);
        bench.show();
        bench.instance("db", "node1", 103, Map.of());
        bench.show();
        assertThat(bench.lines()).containsExactly("Created instance db");
    }

    @Test
    void noSecretAndNoCommandReachesTheFile() throws Exception {
        var secrets =
                Map.of(
                        "cloud-init.user-data", "#cloud-config\npassword: hunter2",
                        "user.db", "hunter2",
                        "environment.DB", "hunter2",
                        "raw.lxc", "lxc.environment=A=hunter2",
                        "oci.entrypoint", "app hunter2",
                        "core.trust_password", "hunter2",
                        "oidc.client.secret", "hunter2",
                        "maas.api.key", "hunter2",
                        "core.proxy_https", "http://me:hunter2@proxy:3128",
                        "logging.chat.target.address", "https://chat.example/hooks/hunter2");
        bench.instance("web", "node2", 103, secrets);
        bench.profile.putAll(secrets);
        bench.settings.putAll(secrets);
        bench.event("instance-exec", WEB, LAPTOP, "node2", Map.of("command", List.of("hunter2")));
        bench.fail("Executing command", "web", "Failed to run: mysql -phunter2x");
        bench.fail("Starting instance", "web", "Cannot use hunter2 here");
        bench.fail("Creating instance", "new", "Invalid raw.lxc line: hunter3");
        bench.fail("Downloading image", "", "Get \"https://u:hunter4@images/a?sig=hunter5\": EOF");
        bench.show();
        bench.close();
        bench.instance("db", "node1", 103, secrets);
        bench.profile.put("user.other", "hunter6");
        bench.open();

        assertThat(Files.readString(bench.store.path(), ISO_8859_1))
                .contains("environment.DB", "proxy:3128")
                .doesNotContain("hunter");
        assertThat(bench.lines())
                .contains(
                        "Ran a command in web @laptop-ops",
                        "Starting web failed: Cannot use … here")
                .anyMatch(line -> line.contains("cloud-init.user-data changed"));
        // hidden values that stayed the same are no difference across a gap
        assertThat(bench.lines().getLast()).endsWith("1 instance is new · 1 profile changed");
    }
}
