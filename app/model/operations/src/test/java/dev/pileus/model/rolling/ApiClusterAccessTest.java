package dev.pileus.model.rolling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.client.Endpoint;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.change.readback.Reading;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.change.readback.ResultReport;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.OwnIdentity;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.RefusedException;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import dev.pileus.trust.ClientCertificates;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApiClusterAccessTest {
    private final ClusterConnection connection;
    private final ApiClusterAccess access;
    private final AtomicInteger runs = new AtomicInteger();

    ApiClusterAccessTest(@TempDir Path directory) throws IOException {
        var time = Clock.fixed(Instant.parse("2026-01-01T00:00:00Z"), ZoneOffset.UTC);
        var own =
                new OwnIdentity(directory, new ClientCertificates(time, new SecureRandom()), "me");
        var socket = new Endpoint.Unix(directory.resolve("unix.socket"));
        var saved =
                new SavedConnection(
                        "live", List.of(socket), Optional.empty(), new IdentityChoice.Own(), "");
        var connector =
                new Connector(
                        ConnectionBook.in(directory),
                        () -> new FoundRemotes(List.of(), List.of()),
                        own,
                        time);
        connection = ((Opening.Opened) connector.openUnanswered(saved)).cluster();
        access = new ApiClusterAccess(connection, directory, time, ClusterImage::nothing);
    }

    @AfterEach
    void close() {
        connection.close();
    }

    @ParameterizedTest
    @CsvSource({"true, true, plan.readOnly", "false, false, plan.refused.production"})
    void startsNoWorkThatAMarkForbids(boolean readOnly, boolean confirmed, String reason) {
        connection.mark(new ConnectionMark(ConnectionMark.Purpose.PRODUCTION, readOnly));
        var refusal = new Remark(Tone.DANGER, Phrase.of(reason));

        assertThat(access.refusals(confirmed)).containsExactly(refusal);
        assertThatThrownBy(() -> access.guarded(confirmed, runs::incrementAndGet))
                .isInstanceOfSatisfying(
                        RefusedException.class,
                        refused -> assertThat(refused.remarks()).containsExactly(refusal));
        assertThat(runs).hasValue(0);
    }

    @Test
    void readsTheResultsOfAReportAgain() throws Exception {
        var text = Phrase.verbatim("web runs.");
        var mended =
                new Postcondition() {
                    @Override
                    public Phrase expected() {
                        return text;
                    }

                    @Override
                    public ResultFinding check(Reading now) {
                        return ResultFinding.holds();
                    }
                };
        var first =
                new ResultReport(
                        List.of(ResultFinding.differs(text, text)), List.of(mended), List.of());

        assertThat(access.readAgain(first).get().findings())
                .containsExactly(ResultFinding.holds(text));
    }

    @Test
    void worksOnAProductionClusterOnceThatIsConfirmed() {
        connection.mark(new ConnectionMark(ConnectionMark.Purpose.PRODUCTION, false));

        assertThat(access.refusals(true)).isEmpty();
        assertThat(access.guarded(true, runs::incrementAndGet)).isEqualTo(1);
    }
}
