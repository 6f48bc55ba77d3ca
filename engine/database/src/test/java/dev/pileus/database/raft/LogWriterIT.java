package dev.pileus.database.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.pileus.database.Batch;
import dev.pileus.database.Example;
import dev.pileus.database.raft.ratis.CommitSignal;
import dev.pileus.database.raft.ratis.LogWriter;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/// Fails when another Ratis needs another `LogWriter` or `CommitSignal`, or none any more.
class LogWriterIT {
    @TempDir Path folder;

    private final Logger logger = (Logger) LoggerFactory.getLogger(LogWriter.class);
    private final List<String> messages = new CopyOnWriteArrayList<>();
    private final AppenderBase<ILoggingEvent> appender =
            new AppenderBase<>() {
                @Override
                protected void append(ILoggingEvent event) {
                    messages.add(event.getMessage());
                }
            };

    @BeforeEach
    void recordMessages() {
        appender.start();
        logger.addAppender(appender);
        logger.setLevel(Level.DEBUG);
    }

    @AfterEach
    void stopRecording() {
        logger.setLevel(null);
        logger.detachAppender(appender);
    }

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

    /// The writer's own poll ends it first in a few stops, by chance.
    @Test
    void interruptsTheIdleWriterAtMostStopsAndLosesNoEntry() throws Exception {
        try (var group = TestGroup.voters(folder, 1)) {
            for (var id = 1; id <= 10; id++) {
                group.member(1).write(Batch.of(Example.member(id, "node" + id)));
                group.stop(1);
                group.reopen(1);
            }
            assertThat(messages)
                    .containsOnly("Interrupted the idle log writer")
                    .hasSizeGreaterThan(5);
            assertThat(TestGroup.names(group.member(1))).hasSize(10);
        }
    }
}
