package dev.pileus.model.backup.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.backup.retention.ArchiveFixture;
import dev.pileus.model.backup.store.BackupOmission.Reason;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.time.Clock;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ItemTitlesTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());
    private static final Messages SYMBOLS = Messages.symbolic();
    private static final List<String> LABELS =
            List.of("default/db-1", "default/default/data@m3", "shop/ceph/rows", "/1.0/networks/a");

    @Test
    void describesVolumesInWordsAndLeavesOtherNames() {
        assertThat(ENGLISH.text(ItemTitles.of(LABELS, 4)))
                .isEqualTo(
                        "default/db-1, default/data (pool default on m3), shop/rows (pool ceph), /1.0/networks/a");
    }

    @Test
    void keepsTheLabelsByWhichSavedPlansAreCompared() {
        assertThat(SYMBOLS.text(ItemTitles.of(LABELS, 2)))
                .isEqualTo(SYMBOLS.text(Phrase.firstOf(LABELS, 2, ", ")));
    }

    @Test
    void warnsOfARunningVolumeByItsTitle() {
        var volume = ArchiveFixture.item("vol").read(Capture.of(Capture.Method.RUNNING), 0);
        var warning = Capture.remarks(List.of(volume)).getFirst().headline();

        assertThat(ENGLISH.text(warning)).endsWith(": default/vol (pool local).");
        assertThat(SYMBOLS.text(warning))
                .isEqualTo("backup.capture.running.caution[default/local/vol]");
    }

    @Test
    void namesOmittedVolumesByTitleAndComparesThemByLabel() {
        var labels = IntStream.range(0, 12).mapToObj(index -> "a/p/v" + index + "@m1").toList();
        var omissions =
                labels.stream()
                        .map(label -> new BackupOmission(Reason.FAILED, label, "full"))
                        .toList();
        var remark = BackupOmission.remarks(omissions).getFirst();
        var details = labels.stream().map(label -> label + ": full").toList();

        assertThat(ENGLISH.text(remark.sentences()))
                .contains("a/v0 (pool p on m1): full")
                .doesNotContain("@");
        assertThat(SYMBOLS.text(remark.detail()))
                .isEqualTo(SYMBOLS.text(Phrase.firstOf(details, 10, "\n")));
    }
}
