package dev.pileus.database.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.database.Batch;
import dev.pileus.database.Example;
import dev.pileus.database.raft.ratis.CommitSignal;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Fails when another Ratis needs another `CommitSignal`, or none any more.
class CommitSignalIT {
    @TempDir Path folder;

    @Test
    void ratisWaitsForCommitsOnOurSignal() throws Exception {
        try (var _ = TestGroup.voters(folder, 1)) {
            await().until(() ->
                    Thread.getAllStackTraces().values().stream()
                            .flatMap(Arrays::stream)
                            .anyMatch(frame ->
                                    frame.getClassName().equals(CommitSignal.class.getName())));
        }
    }

    @Test
    void losesNoEntryInStopsRightAfterAWrite() throws Exception {
        try (var group = TestGroup.voters(folder, 1)) {
            for (var id = 1; id <= 10; id++) {
                group.member(1).write(Batch.of(Example.member(id, "node" + id)));
                group.stop(1);
                group.reopen(1);
            }
            assertThat(TestGroup.names(group.member(1))).hasSize(10);
        }
    }
}
