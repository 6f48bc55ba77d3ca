package dev.pileus.model.backup.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.api.StorageVolume;
import dev.pileus.model.backup.store.BackupOmission;
import dev.pileus.model.backup.store.BackupOmission.Reason;
import dev.pileus.model.backup.store.BackupScope;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ConcurrentChangesTest {
    private BackupScope scope = BackupScope.EVERYTHING;

    @Test
    void tellsADeletedInstanceFromARenamedOneByItsUuid() {
        var web = instance("web", "1");

        assertThat(afterFailedExport(web, instance("web", "2")))
                .containsExactly(Reason.DELETED, Reason.APPEARED);
        assertThat(afterFailedExport(web, instance("shop", "1"))).contains(Reason.FAILED);
        assertThat(afterFailedExport(web, instance("shop", ""))).contains(Reason.FAILED);
        assertThat(afterFailedExport(web, web)).containsExactly(Reason.FAILED);
    }

    @Test
    void takesAVolumeForMovedUnlessThatIsRuledOut() {
        assertThat(afterFailedExport(volume("data"))).containsExactly(Reason.DELETED);
        assertThat(afterFailedExport(volume("data"), volume("new"))).contains(Reason.FAILED);

        scope = new BackupScope(List.of("default"), List.of());
        assertThat(afterFailedExport(volume("data"))).containsExactly(Reason.FAILED, Reason.MOVED);
    }

    @Test
    void missesWhatWasSelectedByName() {
        scope = new BackupScope(List.of(), List.of("web"));

        assertThat(afterFailedExport(instance("web", "1"))).contains(Reason.FAILED);
    }

    private List<Reason> afterFailedExport(BackupCandidate failed, BackupCandidate... remaining) {
        return new ConcurrentChanges(contents(failed), contents(remaining))
                .applyTo(List.of(new BackupOmission(Reason.FAILED, failed.label(), ""))).stream()
                        .map(BackupOmission::reason)
                        .toList();
    }

    private ScopeContents contents(BackupCandidate... all) {
        return new ScopeContents(
                scope,
                List.of(),
                List.of(),
                Stream.of(all).flatMap(one -> Stream.ofNullable(one.instance())).toList(),
                Stream.of(all).filter(one -> one.volume() != null).toList());
    }

    private static BackupCandidate instance(String name, String uuid) {
        var json =
                """
                {"project": "default", "name": "%s", "config": {"volatile.uuid": "%s"},
                 "expanded_devices": {"root": {"type": "disk", "path": "/", "pool": "local"}}}
                """
                        .formatted(name, uuid);
        return BackupCandidate.of(Json.mapper().readValue(json, Instance.class));
    }

    private static BackupCandidate volume(String name) {
        return BackupCandidate.of(
                "default",
                "local",
                Json.mapper().convertValue(Map.of("name", name), StorageVolume.class));
    }
}
