package dev.pileus.model.backup.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.base.Sha256;
import dev.pileus.model.backup.store.StoredBackup.State;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Remark;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// What every [BackupStore] must do. Results are read through a new object, as by another process.
public abstract class BackupStoreContract {
    protected static final Instant NOW = Instant.parse("2027-01-05T12:00:00Z");
    protected static final String ID = "20270105T120000Z";
    protected static final BackupManifest.Source PROD = cluster("prod");
    private static final BackupDefinitions DEFINITIONS =
            new BackupDefinitions(List.of(), List.of(), List.of(), List.of(), List.of(), List.of());

    /// Returns a new object for this test's store, which is empty at first.
    protected abstract BackupStore store();

    /// Puts something into the store that is not from Pileus.
    protected abstract void addForeignContent() throws IOException;

    protected abstract void assertForeignContentIsWhole() throws IOException;

    /// Changes a stored byte of a file, and keeps its size.
    protected abstract void corrupt(StoredFile file) throws IOException;

    @BeforeEach
    final void createStore() throws IOException {
        store().create();
        addForeignContent();
    }

    @AfterEach
    final void foreignContentSurvives() throws IOException {
        assertForeignContentIsWhole();
    }

    @Test
    final void listsAndReadsBackWhatWasPublished() throws IOException {
        assertThat(store().names()).isEmpty();

        var published = write(PROD, NOW, "web", "db");

        var listed = store().list();
        assertThat(listed).containsExactly(published);
        var backup = listed.getFirst();
        assertThat(backup.name()).isEqualTo(ID);
        assertThat(backup.state()).isEqualTo(State.COMPLETE);
        assertThat(backup.definitions()).isEqualTo(DEFINITIONS);
        assertThat(backup.files().readAll(SavedSettings.FILE))
                .isEqualTo(content(SavedSettings.FILE));
        assertThat(backup.items()).hasSize(2);
        for (var item : backup.items()) {
            try (var abandoned = backup.file(item).open()) {
                assertThat(abandoned.read()).isNotNegative();
            }
            assertThat(backup.files().readAll(item.file())).isEqualTo(content(item.file()));
            assertThat(store().holds(ID, item.file(), item.bytes())).isTrue();
        }
        long defined = backup.files().readAll(BackupDefinitions.FILE).length;
        assertThat(store().holds(ID, BackupDefinitions.FILE, defined)).isTrue();
    }

    @Test
    final void keepsNothingOfACutOrDiscardedFile() throws IOException {
        var store = store();
        try (var _ = store.lock();
                var draft = store.begin(NOW, PROD)) {
            for (var name : List.of("cut", "retried")) {
                try (var output = draft.create(file(name))) {
                    output.write(content(file(name)), 0, 100_000);
                }
            }
            draft.discard(add(draft, file("discarded")).file());
            var lost = new BackupOmission(BackupOmission.Reason.FAILED, "default/cut", "");
            draft.publish(
                    manifest(PROD, List.of(item(draft, "retried")), List.of(lost), List.of()),
                    DEFINITIONS);
        }

        var backup = store().read("latest");
        assertThat(backup.name()).isEqualTo(ID + "-incomplete");
        assertThat(backup.state()).isEqualTo(State.INCOMPLETE);
        assertThat(BackupVerifier.verify(backup, _ -> {})).isEmpty();
        for (var name : List.of("cut", "discarded")) {
            assertThatThrownBy(() -> backup.files().readAll(file(name)))
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    final void removesADraftThatIsClosedUnpublished() throws IOException {
        var store = store();
        try (var _ = store.lock();
                var draft = store.begin(NOW, PROD)) {
            add(draft, file("web"));
        }

        assertThat(store().names()).isEmpty();
    }

    @Test
    final void listsTheDraftOfAKilledRunAsPartialUntilTheNextRun() throws IOException {
        var store = store();
        try (var _ = store.lock()) {
            add(store.begin(NOW, PROD), file("web"));
        }

        assertThat(store().list()).extracting(StoredBackup::state).containsExactly(State.PARTIAL);
        assertThat(store().holds(ID)).isFalse();
        assertThatThrownBy(() -> store().read("latest")).isInstanceOf(FailedException.class);
        var next = write(PROD, NOW.plusSeconds(60), "web");
        assertThat(store().names()).containsExactly(next.name());
    }

    @Test
    final void admitsOneWriter() {
        try (var _ = store().lock()) {
            assertThat(store().isLocked()).isTrue();
            assertThatThrownBy(() -> store().lock()).isInstanceOf(StoreException.class);
        }

        assertThat(store().isLocked()).isFalse();
    }

    @Test
    final void deletesOnlyTheNamedBackupAndNotUnderAReader() throws IOException {
        var old = write(PROD, NOW, "web");
        var other = write(cluster("test"), NOW, "web");
        assertThat(other.id()).as("the first free ID").isEqualTo("20270105T120001Z");

        try (var _ = old.hold()) {
            assertThat(remove(List.of(ID), Map.of())).isEmpty();
            assertThat(store().names()).containsExactly(other.name(), ID);
        }
        assertThat(remove(List.of(ID), Map.of())).hasValue(0);

        assertThat(store().holds(ID)).isFalse();
        assertThat(store().list()).containsExactly(other);
        assertThat(BackupVerifier.verify(store().read("latest"), _ -> {})).isEmpty();
    }

    @Test
    final void makesANewBackupTheLatestAlthoughAnEarlierIdHasBecomeFree() throws IOException {
        write(PROD, NOW, "web");
        var second = write(PROD, NOW, "web");
        remove(List.of(ID), Map.of());

        var third = write(PROD, NOW, "db");

        assertThat(store().names()).containsExactly("20270105T120002Z", second.name());
        assertThat(store().read("latest")).isEqualTo(third);
    }

    @Test
    final void doesNotFollowAnIdThatAWrongClockHasDated() throws IOException {
        write(PROD, NOW.plusSeconds(3600), "web");

        assertThat(write(PROD, NOW, "web").id()).isEqualTo(ID);
    }

    @Test
    final void thinsABackupToSomeArchives() throws IOException {
        write(PROD, NOW, "web", "db", "mail");

        assertThat(remove(List.of(), Map.of(ID, Set.of(file("db"), file("mail"))))).hasValue(1);
        assertThat(remove(List.of(), Map.of(ID + "-thinned", Set.of(file("db"))))).hasValue(1);

        assertThat(store().names()).containsExactly(ID + "-thinned-2");
        var thinned = store().read(ID);
        assertThat(thinned.state()).isEqualTo(State.THINNED);
        assertThat(thinned.items()).extracting(BackupItem::name).containsExactly("db");
        assertThat(BackupVerifier.verify(thinned, _ -> {})).isEmpty();
        assertThatThrownBy(() -> thinned.files().readAll(file("web")))
                .isInstanceOf(IOException.class);
    }

    @Test
    final void clearsAMarkThatAVerificationDisproves() throws IOException {
        assertThat(write(PROD, NOW, "web").mark(true)).isEmpty();
        var marked = store().read(ID);
        assertThat(marked.state()).isEqualTo(State.DAMAGED);
        assertThat(store().holds(ID)).isFalse();

        assertThat(BackupVerifier.verify(marked, _ -> {})).isEmpty();

        assertThat(store().read(ID).state()).isEqualTo(State.COMPLETE);
        assertThat(store().holds(ID)).isTrue();
    }

    @Test
    final void marksABackupWithAChangedByte() throws IOException {
        var backup = write(PROD, NOW, "web");
        corrupt(backup.file(backup.items().getFirst()));

        assertThat(BackupVerifier.verify(store().read(ID), _ -> {})).isNotEmpty();

        assertThat(store().read(ID).state()).isEqualTo(State.DAMAGED);
    }

    /// Publishes a complete backup of some instances, with settings.
    protected final StoredBackup write(
            BackupManifest.Source cluster, Instant now, String... instances) throws IOException {
        var store = store();
        try (var _ = store.lock();
                var draft = store.begin(now, cluster)) {
            var items = new ArrayList<BackupItem>();
            for (var name : instances) {
                items.add(item(draft, name));
            }
            var settings = List.of(add(draft, SavedSettings.FILE));
            return draft.publish(manifest(cluster, items, List.of(), settings), DEFINITIONS);
        }
    }

    private OptionalInt remove(List<String> deleted, Map<String, Set<String>> thinned)
            throws IOException {
        var store = store();
        var problems = new ArrayList<Remark>();
        try (var _ = store.lock()) {
            var count = store.remove(deleted, thinned, problems::add);
            store.sweep();
            assertThat(problems).isEmpty();
            return count;
        }
    }

    private static BackupManifest.Source cluster(String name) {
        return new BackupManifest.Source(
                name, Sha256.hex(content(name)), "incus", "7.0", List.of());
    }

    private static BackupManifest manifest(
            BackupManifest.Source cluster,
            List<BackupItem> items,
            List<BackupOmission> omissions,
            List<BackupAttachment> attachments) {
        return new BackupManifest(
                1, NOW, NOW, cluster, BackupScope.EVERYTHING, items, omissions, attachments);
    }

    private static BackupItem item(BackupDraft draft, String name) throws IOException {
        var stored = add(draft, file(name));
        return new BackupItem(
                BackupItem.Kind.INSTANCE,
                "default",
                name,
                "local",
                "",
                name,
                stored.file(),
                stored.bytes(),
                stored.sha256(),
                false,
                null,
                null);
    }

    private static BackupAttachment add(BackupDraft draft, String file) throws IOException {
        try (var output = draft.create(file)) {
            output.write(content(file));
            return new BackupAttachment(file, output.commit(), Sha256.hex(content(file)));
        }
    }

    private static String file(String instance) {
        return "instances/default/" + instance + ".tar";
    }

    /// Returns more bytes than a pipe holds, which are the same for the same name.
    private static byte[] content(String name) {
        var bytes = new byte[300_000];
        new Random(name.hashCode()).nextBytes(bytes);
        return bytes;
    }
}
