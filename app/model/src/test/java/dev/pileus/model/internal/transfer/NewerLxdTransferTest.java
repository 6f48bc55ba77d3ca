package dev.pileus.model.internal.transfer;

import static dev.pileus.model.internal.transfer.SampleTransfer.WEB;
import static dev.pileus.model.internal.transfer.SampleTransfer.cluster;
import static dev.pileus.model.internal.transfer.SampleTransfer.survey;
import static dev.pileus.model.internal.transfer.SampleTransfer.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.Json;
import dev.pileus.api.StatusCode;
import dev.pileus.model.internal.backup.restore.ConfigRewrite;
import dev.pileus.model.internal.backup.restore.FirmwareKeys;
import dev.pileus.model.internal.backup.restore.KeyTranslation;
import dev.pileus.model.internal.transfer.TransferOptions.Kind;
import dev.pileus.model.internal.transfer.TransferOptions.Mode;
import dev.pileus.model.plan.Scene;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NewerLxdTransferTest {
    private static final String MARKER = "1 u1 default/web 0 0";

    @Test
    void aRefreshThatUpdatesTheCopyKeepsItsIdentityAndMarker() {
        var target = withCopy().extension("instance_refresh_config");

        assertThat(new WantedCopy(survey(Kind.REFRESH, WEB, target)).definition().config())
                .containsEntry("volatile.uuid", "own")
                .containsEntry("volatile.idmap.next", "[]")
                .containsEntry(CopyMarker.KEY, MARKER)
                .doesNotContainKey("user.stale");
        assertThat(new WantedCopy(survey(Kind.REFRESH, WEB, withCopy())).definition().config())
                .doesNotContainKeys("volatile.uuid", CopyMarker.KEY);
    }

    @Test
    void onlyAnArchiveTranslatesSnapshots() {
        assertThat(withSnapshot(Kind.COPY, "limits.cpu").mode()).isEqualTo(Mode.AUTO);
        assertThat(withSnapshot(Kind.COPY, "security.secureboot").mode()).isEqualTo(Mode.ARCHIVE);
        assertThat(obstacles(withSnapshot(Kind.REFRESH, "security.secureboot")))
                .contains("keys of these snapshots: s1.");
    }

    private static Scene withCopy() {
        return cluster()
                .add(
                        WEB.status(StatusCode.STOPPED)
                                .with(CopyMarker.KEY, MARKER)
                                .with("volatile.uuid", "own")
                                .with("volatile.idmap.next", "[]")
                                .with("user.stale", "yes"));
    }

    private static TransferSurvey withSnapshot(Kind kind, String key) {
        var fields = Map.of("name", "s1", "config", Map.of(key, "0"));
        var snapshot = Json.mapper().convertValue(fields, InstanceSnapshot.class);
        var plain = survey(kind, WEB, cluster());
        return new TransferSurvey(
                plain.source(),
                new InstanceReading(plain.instance(), List.of(snapshot), List.of()),
                plain.target(),
                plain.earlier(),
                ConfigRewrite.NONE.withKeys(
                        new KeyTranslation(Map.of(), "devlxd", FirmwareKeys.BOOT_MODE)),
                plain.networkRules(),
                plain.upload(),
                plain.options());
    }

    private static String obstacles(TransferSurvey survey) {
        return text(new TransferChecks(survey, cluster().image()).plan().obstacles());
    }
}
