package dev.pileus.model.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.MemberStatus;
import dev.pileus.model.history.RecordedEntry.ValueChange;
import dev.pileus.model.resources.SampleKind;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Tone;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class EventNamesTest {
    @ParameterizedTest
    @CsvSource({
        "instance-shutdown,Instance shut down or exited,インスタンスのシャットダウンまたは終了",
        "storage-volume-snapshot-created,Volume snapshot created,ボリュームのスナップショットの作成",
        "cluster-disabled,Server left the cluster,サーバーがクラスターから離脱",
        "instance-exec,Command run,コマンドの実行",
        "network-zone-created,Network zone created,Network zone created",
        "odd,Odd,Odd",
        "'','',''"
    })
    void namesAnAction(String action, String english, String japanese) {
        assertThat(text(action, Language.ENGLISH)).isEqualTo(english);
        assertThat(text(action, Language.JAPANESE)).isEqualTo(japanese);
    }

    @ParameterizedTest
    @EnumSource
    void hasATextForEveryWordThatItKnows(Language language) {
        var actions = new ArrayList<>(EventNames.WHOLE);
        EventNames.NOUNS.stream()
                .filter(SampleKind::hasTexts)
                .forEach(noun -> actions.add(noun + "-created"));
        EventNames.VERBS.forEach(verb -> actions.add("instance-" + verb));

        assertThat(actions).noneMatch(action -> text(action, language).contains("activity."));
    }

    @ParameterizedTest
    @CsvSource({"web/backups/,instance-exported", "web/backups/b0,instance-backup-created"})
    void callsOnlyAStoredArchiveABackup(String path, String action) {
        var subject = HistorySubject.of("/1.0/instances/" + path, "default");

        assertThat(EventNames.listed("instance-backup-created", subject)).contains(action);
    }

    @Test
    void shortensFingerprintsOnly() {
        assertThat(EventNames.shortened("fast/images/" + "0a".repeat(32)))
                .isEqualTo("fast/images/0a0a0a0a0a0a");
        assertThat(EventNames.shortened("a".repeat(63))).hasSize(63);
    }

    @Test
    void namesAResourceWithoutItsCollection() {
        assertThat(EventNames.name(HistorySubject.of("/1.0/network-acls/web", "default")))
                .isEqualTo("web");
    }

    @ParameterizedTest
    @CsvSource({
        "web-2/backups,web-2",
        "web-2/backups/,web-2",
        "web-2/snapshots/old,web-2/old",
        "web-2/files,web-2"
    })
    void namesAPartOfAnInstanceWithoutItsCollection(String path, String name) {
        assertThat(EventNames.name(HistorySubject.of("/1.0/instances/" + path, "default")))
                .isEqualTo(name);
    }

    /// The first name is what the history recorded of a direct export on Incus 7.
    @ParameterizedTest
    @CsvSource({
        "default//backups/,Created volume backup in pool default",
        "default/data/backups/b0,Created volume backup default/data/b0"
    })
    void namesThePoolIfAnEventNamesNoVolume(String name, String title) {
        var entry =
                RecordedEntry.of(
                        Instant.EPOCH,
                        Tone.NEUTRAL,
                        new RecordedEntry.Reported("storage-volume-backup-created"),
                        new HistorySubject(HistorySubject.Kind.VOLUME, "default", name));

        assertThat(new Messages(Language.ENGLISH, Clock.systemUTC()).text(EntryTexts.title(entry)))
                .isEqualTo(title);
    }

    @Test
    void namesAnAddedDeviceAsOneChange() {
        var changes =
                List.of(
                        new ValueChange("devices.data.path", "", "/data", false),
                        new ValueChange("devices.data.source", "", "data", false),
                        new ValueChange("devices.data.type", "", "disk", false),
                        new ValueChange("devices.root.size", "1GiB", "2GiB", false));
        var entry =
                new RecordedEntry(
                        1,
                        Instant.EPOCH,
                        Tone.NEUTRAL,
                        new RecordedEntry.Reported("instance-updated"),
                        HistorySubject.of("/1.0/instances/db", "default"),
                        "",
                        RecordedEntry.Author.UNKNOWN,
                        changes);

        assertThat(
                        new Messages(Language.ENGLISH, Clock.systemUTC())
                                .text(EntryTexts.summary(entry)))
                .isEqualTo(
                        "device “data” added (disk, path /data, source data) · devices.root.size 1GiB → 2GiB");
    }

    @Test
    void translatesTheFieldsAndMessagesOfServers() {
        var changes =
                List.of(
                        new ValueChange("location", "m1", "m2", false),
                        new ValueChange("status", "Running", "Stopped", false),
                        new ValueChange("status", "Online", "Evacuated", false));
        var member = HistorySubject.member("m1");
        var back =
                new RecordedEntry.StatusChange(
                        MemberStatus.OFFLINE, MemberStatus.ONLINE, "Fully operational");
        var updated = new RecordedEntry.Reported("cluster-member-updated");
        var japanese = new Messages(Language.JAPANESE, Clock.systemUTC());

        assertThat(
                        List.of(
                                RecordedEntry.of(Instant.EPOCH, Tone.OK, back, member),
                                RecordedEntry.of(Instant.EPOCH, Tone.OK, updated, member)
                                        .with(changes)))
                .map(entry -> japanese.text(EntryTexts.summary(entry)))
                .allSatisfy(
                        text -> assertThat(text).isNotEmpty().doesNotContainPattern("[A-Za-z]{2}"));
    }

    private static String text(String action, Language language) {
        return new Messages(language, Clock.systemUTC()).text(EventNames.action(action));
    }
}
