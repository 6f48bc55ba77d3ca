package dev.pileus.model.health;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.model.health.checks.HealthChecks;
import dev.pileus.model.health.survey.CephSurvey;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A unix socket that answers GET requests, from a real daemon or from a recording.
final class AnswerSocket implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AnswerSocket.class);

    private final Path path = Files.createTempDirectory("answers").resolve("socket");
    private final ServerSocketChannel listener =
            ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Function<String, Answer> answers;

    /// An HTTP response.
    ///
    /// @param ahead the seconds by which its `Date` header was ahead of the client's clock
    record Answer(int status, long ahead, String body) {
        /// No response came before the client gave up. It is replayed as a closed connection.
        static final Answer NONE = new Answer(0, 0, "{}");
    }

    private AnswerSocket(Function<String, Answer> answers) throws IOException {
        this.answers = answers;
    }

    /// Runs the health checks through the REST client, as `pileus check` does.
    ///
    /// @param answers by path and query
    static HealthReport assess(Function<String, Answer> answers, InstantSource time)
            throws IOException, InterruptedException {
        try (var socket = new AnswerSocket(answers);
                var api = ServerClient.open(ClientSettings.unix(socket.path))) {
            socket.listener.bind(UnixDomainSocketAddress.of(socket.path));
            socket.threads.execute(() -> socket.accept(time));
            var image = FreshImage.read(api, HealthChecks.PARTS, HealthChecks.MEMBER_TIMEOUT, time);
            return HealthChecks.check(api, image, new CephSurvey.Unasked(), time);
        }
    }

    /// Asks a real daemon. HTTP/1.0 keeps the response from being chunked.
    static Answer fetch(Path daemon, String target) {
        try (var channel = SocketChannel.open(UnixDomainSocketAddress.of(daemon))) {
            Channels.newOutputStream(channel)
                    .write(
                            ("GET " + target + " HTTP/1.0\r\nHost: unix.socket\r\n\r\n")
                                    .getBytes(UTF_8));
            var parts =
                    new String(Channels.newInputStream(channel).readAllBytes(), UTF_8)
                            .split("\r\n\r\n", 2);
            var date = Pattern.compile("Date: (.*)").matcher(parts[0]);
            if (!date.find()) {
                return Answer.NONE;
            }
            var ahead =
                    Duration.between(
                            Instant.now(),
                            DateTimeFormatter.RFC_1123_DATE_TIME.parse(
                                    date.group(1), Instant::from));
            return new Answer(
                    Integer.parseInt(parts[0].split(" ", 3)[1]), ahead.toMillis() / 1000, parts[1]);
        } catch (IOException silent) {
            return Answer.NONE;
        }
    }

    private void accept(InstantSource time) {
        try {
            while (true) {
                var client = listener.accept();
                threads.execute(() -> respond(client, time));
            }
        } catch (IOException closed) {
            LOG.trace("Stopped listening", closed);
        }
    }

    private void respond(SocketChannel client, InstantSource time) {
        try (client) {
            var head =
                    new BufferedReader(Channels.newReader(client, UTF_8))
                            .lines()
                            .takeWhile(line -> !line.isEmpty())
                            .toList();
            var answer =
                    head.isEmpty() ? Answer.NONE : answers.apply(head.getFirst().split(" ", 3)[1]);
            if (!answer.equals(Answer.NONE)) {
                var date = time.instant().plusSeconds(answer.ahead()).atOffset(ZoneOffset.UTC);
                var response =
                        "HTTP/1.1 %d \r\nDate: %s\r\nConnection: close\r\n\r\n%s"
                                .formatted(
                                        answer.status(),
                                        DateTimeFormatter.RFC_1123_DATE_TIME.format(date),
                                        answer.body());
                Channels.newOutputStream(client).write(response.getBytes(UTF_8));
            }
        } catch (IOException | UncheckedIOException left) {
            LOG.trace("The client has given up", left);
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdownNow();
        threads.close();
        Files.deleteIfExists(path);
        Files.delete(path.getParent());
    }
}
