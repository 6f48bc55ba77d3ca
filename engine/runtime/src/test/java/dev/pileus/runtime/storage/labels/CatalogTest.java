package dev.pileus.runtime.storage.labels;

import static dev.pileus.domain.storage.VolumeDriver.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.ApiException;
import dev.pileus.domain.storage.VolumeName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CatalogTest {
    private static final VolumeName WEB = VolumeName.container("web");
    private static final VolumeName STAGED = VolumeName.container(".restored.1");
    private static final Map<String, String> BEFORE =
            Map.of("web", "three", "web/a", "one", "web/b", "two", ".restored.1", "one");

    @Test
    void aCrashInARestoreLeavesTheOldStateOrTheNew() {
        crashAtEachStep(
                catalog -> catalog.commit(WEB, catalog.id(STAGED, CURRENT)),
                List.of(BEFORE, Map.of("web", "one", "web/a", "one", "web/b", "two")));
    }

    @Test
    void aCrashWhileASnapshotIsReplacedLeavesOneOfThatName() {
        crashAtEachStep(
                catalog -> catalog.takeSnapshot(WEB, "a"),
                List.of(
                        BEFORE,
                        Map.of(
                                "web",
                                "three",
                                "web/a",
                                "three",
                                "web/b",
                                "two",
                                ".restored.1",
                                "one")));
    }

    @Test
    void aCrashInADeletionLeavesNoSnapshotWithoutItsVolume() {
        crashAtEachStep(
                catalog -> catalog.delete(WEB),
                List.of(
                        BEFORE,
                        Map.of("web", "three", "web/b", "two", ".restored.1", "one"),
                        Map.of("web", "three", ".restored.1", "one"),
                        Map.of(".restored.1", "one")));
    }

    @Test
    void supersededFilesDoNotComeBackWhenTheirSuccessorIsDeleted() {
        var store = prepared();
        store.crashAfter(1, catalog -> catalog.commit(WEB, catalog.id(STAGED, CURRENT)));
        store.crashAfter(1, catalog -> catalog.takeSnapshot(WEB, "a"));

        store.catalog().deleteSnapshot(WEB, "a");
        assertThat(store.visible()).containsOnlyKeys("web", "web/b");
        store.catalog().delete(WEB);
        assertThat(store.labels).isEmpty();
    }

    @Test
    void sparesAWorkingCopyUntilItIsReleasedOrTheDaemonRestarts() {
        var store = prepared();
        var catalog = store.catalog();
        var released = catalog.cloneWorkingCopy(WEB, "a");
        var kept = catalog.cloneWorkingCopy(WEB, "a");

        catalog.release(released);
        catalog.tidy();
        assertThat(store.labels).containsKey(kept).doesNotContainKey(released);

        store.catalog().tidy();
        assertThat(store.labels).doesNotContainKey(kept);
    }

    @Test
    void noticesAChangeThatTookEffectAlthoughItFailed() {
        var store = prepared();
        var catalog = store.catalog();
        store.steps = 1;

        assertThatThrownBy(() -> catalog.rename(WEB, VolumeName.container("db")))
                .isInstanceOf(IllegalStateException.class);

        assertThat(catalog.list(WEB.kind())).containsOnlyKeys("db", STAGED.name());
    }

    @Test
    void refusesToOverwriteANameOrToUseAMissingOne() {
        var store = prepared();
        var catalog = store.catalog();

        assertThatThrownBy(() -> catalog.create(WEB, 0)).hasMessageContaining("already exists");
        assertThatThrownBy(() -> catalog.rename(STAGED, WEB))
                .hasMessageContaining("already exists");
        assertThatThrownBy(() -> catalog.renameSnapshot(WEB, "a", "b"))
                .hasMessageContaining("already exists");
        assertThatThrownBy(() -> catalog.id(WEB, "c")).hasMessageContaining("is missing");
        assertThat(store.visible()).isEqualTo(BEFORE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"web", "a+b%41#,|@", "日本語😀", "-snapshot_tmeta"})
    void labelsHoldAnyNameInCharactersThatLvmAccepts(String name) {
        for (var label :
                List.of(
                        new Label.Volume(VolumeName.container(name), "1f", 2),
                        new Label.Snapshot(name, "1f", 3))) {
            assertThat(label.text()).matches("[A-Za-z0-9_./#-]+");
            assertThat(Label.parse(label.text())).isEqualTo(label);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "v2/container/web/1f/1",
                "v2/unused",
                "v1/bucket/web/1f/1",
                "v1/custom/#4/1f/1",
                "v1/custom/a/1f/x",
                ""
            })
    void refusesLabelsThatItDoesNotUnderstand(String text) {
        assertThatThrownBy(() -> Label.parse(text)).isInstanceOf(ApiException.class);
    }

    /// Checks that each crash leaves one of the states, of which the last is the complete one, and
    /// no object that tidying up does not free.
    private static void crashAtEachStep(
            Consumer<Catalog> change, List<Map<String, String>> states) {
        for (var steps = 1; ; steps++) {
            var store = prepared();
            var crashed = store.crashAfter(steps, change);
            var found = store.visible();
            assertThat(found).isIn(states);
            store.catalog().tidy();
            assertThat(store.visible()).isEqualTo(found);
            assertThat(store.labels).hasSameSizeAs(found);
            if (!crashed) {
                assertThat(found).isEqualTo(states.getLast());
                return;
            }
        }
    }

    private static MemoryStore prepared() {
        var store = new MemoryStore();
        var catalog = store.catalog();
        var id = catalog.create(WEB, 0);
        store.files.put(id, "one");
        catalog.takeSnapshot(WEB, "a");
        store.files.put(id, "two");
        catalog.takeSnapshot(WEB, "b");
        store.files.put(id, "three");
        catalog.clone(WEB, "a", STAGED);
        return store;
    }

    private static final class MemoryStore implements LabelStore {
        final Map<String, Label> labels = new HashMap<>();
        final Map<String, String> files = new HashMap<>();
        int steps = -1;
        private int lastId;

        /// Returns the catalog of a daemon that has just started.
        Catalog catalog() {
            return new Catalog(this, () -> Integer.toString(++lastId));
        }

        boolean crashAfter(int count, Consumer<Catalog> change) {
            steps = count;
            try {
                change.accept(catalog());
                return false;
            } catch (IllegalStateException crash) {
                return true;
            } finally {
                steps = -1;
            }
        }

        Map<String, String> visible() {
            var catalog = catalog();
            var found = new TreeMap<String, String>();
            catalog.list(WEB.kind())
                    .forEach((name, snapshots) -> {
                        var volume = VolumeName.container(name);
                        found.put(name, files.get(catalog.id(volume, CURRENT)));
                        assertThat(snapshots).doesNotHaveDuplicates();
                        snapshots.forEach(snapshot ->
                                found.put(
                                        name + "/" + snapshot,
                                        files.get(catalog.id(volume, snapshot))));
                    });
            return found;
        }

        private void step() {
            if (--steps == 0) {
                throw new IllegalStateException("crash");
            }
        }

        @Override
        public Map<String, Label> labels() {
            return Map.copyOf(labels);
        }

        @Override
        public void create(String id, Label label, long bytes) {
            labels.put(id, label);
            step();
        }

        @Override
        public void snapshot(String origin, String id, Label label) {
            clone(origin, id, label);
        }

        @Override
        public void clone(String origin, String id, Label label) {
            files.put(id, files.getOrDefault(origin, ""));
            create(id, label, 0);
        }

        @Override
        public void relabel(Map<String, Label> objects, Label label) {
            objects.keySet().forEach(id -> create(id, label, 0));
        }

        @Override
        public Set<String> destroyUnused(Set<String> unused, Set<String> spared) {
            for (var id : unused) {
                assertThat(labels.remove(id)).isEqualTo(Label.UNUSED);
                step();
            }
            return unused;
        }
    }
}
