package dev.pileus.model.join.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.cloud.DiskChoice;
import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.preseed.CloudPreseed;
import dev.pileus.model.join.cloud.DiskUses.Use;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CloudChoicesTest {
    private final FakeLan lan = new FakeLan(InstantSource.fixed(Instant.EPOCH));
    private final FakeServer first = lan.join("a", server -> server.partition("/dev/sdd"));
    private final FakeServer second = lan.join("b");

    CloudChoicesTest() {
        lan.join("c");
    }

    @Test
    void proposesFreeDisksOnly() {
        assertThat(uses(proposed(), "a")).containsExactly(Use.NONE, Use.LOCAL, Use.CEPH, Use.NONE);
        assertThat(proposed().obstacles()).isEmpty();
    }

    @Test
    void neverUsesAnUnusableDisk() {
        var choices = proposed();
        assertThat(new DiskUses(choices, "a").use("/dev/sda", Use.CEPH)).isEqualTo(choices);
    }

    @Test
    void needsConsentForADiskWithDataEachTimeItIsTakenUp() {
        var used = new DiskUses(proposed(), "a").use("/dev/sdd", Use.CEPH);
        assertThat(used.lacksConsent()).isTrue();
        assertThat(new CloudReview(used).allowsBuild(true)).isFalse();
        var agreed = new DiskUses(used, "a").wipe("/dev/sdd", true);
        assertThat(agreed.lacksConsent()).isFalse();
        assertThat(new CloudReview(agreed).allowsBuild(true)).isTrue();
        assertThat(new CloudReview(agreed).allowsBuild(false)).isFalse();
        var dropped = new DiskUses(agreed, "a").use("/dev/sdd", Use.NONE);
        assertThat(new DiskUses(dropped, "a").use("/dev/sdd", Use.CEPH).lacksConsent()).isTrue();
    }

    @Test
    void givesTheLocalPoolOneDisk() {
        assertThat(uses(new DiskUses(proposed(), "b").use("/dev/sdc", Use.LOCAL), "b"))
                .containsExactly(Use.NONE, Use.NONE, Use.LOCAL);
    }

    @Test
    void erasesNothingForADirectoryWithoutCeph() {
        var review = new CloudReview(proposed().withCeph(false).withLocalDriver("dir"));
        assertThat(review.erasures()).isEmpty();
        assertThat(review.allowsBuild(false)).isTrue();
    }

    @Test
    void givesCephItsFreeDisksBack() {
        assertThat(proposed().withCeph(false).withCeph(true).spec()).isEqualTo(proposed().spec());
    }

    @Test
    void namesTheServerThatLacksCeph() {
        second.lack(HostReport.Feature.CEPH);
        assertThat(proposed().spec().ceph()).isEmpty();
        var japanese = new Messages(Language.JAPANESE, Clock.systemUTC());
        assertThat(japanese.text(proposed().cephObstacle().orElseThrow().headline()))
                .startsWith("b")
                .contains("apt install ceph");
    }

    @Test
    void keepsLoopFilesApart() {
        var two = new DiskUses(new DiskUses(proposed(), "b").addLoopFile(), "b").addLoopFile();
        var replaced = new DiskUses(new DiskUses(two, "b").remove("loop-1"), "b").addLoopFile();
        var resized = new DiskUses(replaced, "b").resize("loop-1", 4L << 30);
        assertThat(new DiskUses(resized, "b").loopFiles())
                .containsExactly(
                        DiskChoice.loopFile(2, 32L << 30), DiskChoice.loopFile(1, 4L << 30));
    }

    @Test
    void addsLoopFilesOnlyWhereCephHasNoDisk() {
        var choices =
                DiskUses.addMissingLoopFiles(
                        new DiskUses(proposed(), "b").use("/dev/sdc", Use.NONE));
        assertThat(
                        Stream.of("a", "b", "c")
                                .map(name -> new DiskUses(choices, name).loopFiles().size()))
                .containsExactly(0, 1, 0);
    }

    @Test
    void keepsEditsWhenAnotherServerIsChosen() {
        var edited = proposed().withCeph(false).withFailureDomain("b", "rack-2");
        lan.join("d");
        var later = edited.forServers(lan.survey());
        assertThat(later.member("b").failureDomain()).isEqualTo("rack-2");
        assertThat(uses(later, "d")).containsExactly(Use.NONE, Use.LOCAL, Use.NONE);
        assertThat(later.obstacles()).isEmpty();
    }

    @Test
    void proposesAnewIfNothingWasEdited() {
        var ofTwo = CloudChoices.proposed(lan.survey().only(Set.of("a", "b")), "id");
        assertThat(ofTwo.spec().ceph()).isEmpty();
        assertThat(ofTwo.forServers(lan.survey()).spec().ceph()).isPresent();
    }

    @Test
    void dropsADiskThatHasChanged() {
        var edited = proposed().withFailureDomain("a", "rack-1");
        first.partition("/dev/sdc");
        var later = edited.forServers(lan.survey());
        assertThat(uses(later, "a")).containsExactly(Use.NONE, Use.LOCAL, Use.NONE, Use.NONE);
        assertThat(new CloudReview(later).erasesTheSameAs(new CloudReview(edited))).isFalse();
        assertThat(new CloudReview(edited).erasesNoMoreThan(new CloudReview(later))).isFalse();
    }

    @Test
    void savesAnswersThatCanBeRead(@TempDir Path directory) throws IOException {
        var file = directory.resolve("answers.yaml");
        new CloudReview(proposed().withFailureDomain("b", "rack-2")).saveAnswers(file);
        try (var input = Files.newInputStream(file)) {
            assertThat(CloudPreseed.read(input).system("b").orElseThrow().failureDomain())
                    .isEqualTo("rack-2");
        }
    }

    @Test
    void givesCephNoDiskThatTwoServersSee() {
        first.attachSharedDisk("/dev/sdx");
        second.attachSharedDisk("/dev/sdx");

        var row = new DiskUses(proposed().withCeph(false).withCeph(true), "b").rows().getLast();

        assertThat(row.use()).isEqualTo(Use.NONE);
        assertThat(row.reason()).isPresent();
    }

    private CloudChoices proposed() {
        return CloudChoices.proposed(lan.survey(), "id");
    }

    private static List<Use> uses(CloudChoices choices, String server) {
        return new DiskUses(choices, server).rows().stream().map(DiskUses.Row::use).toList();
    }
}
