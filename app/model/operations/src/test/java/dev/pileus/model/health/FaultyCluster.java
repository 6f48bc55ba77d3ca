package dev.pileus.model.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.IncusCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// A real Incus 7 cluster in which a test provokes faults. The checks read it through `m1`.
record FaultyCluster(IncusCluster daemons) implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofMinutes(2);

    static FaultyCluster start(ClusterOptions options) {
        var cluster = new FaultyCluster(IncusCluster.start(options));
        cluster.incus(
                "profile unset default security.privileged",
                "profile set default security.idmap.isolated=true");
        return cluster;
    }

    /// Runs the stock client once per line. `$ROOT` stands for the cluster's directory.
    void incus(String... lines) {
        for (var line : lines) {
            daemons.client(words(line));
        }
    }

    /// Runs other programs likewise.
    void run(String... lines) {
        for (var line : lines) {
            Command.of(words(line)).output();
        }
    }

    /// Runs `ip` in the network namespace of a member.
    void ip(String member, String arguments) {
        run("nsenter --net --target " + daemons.member(member).pid() + " ip " + arguments);
    }

    private String[] words(String line) {
        return line.replace("$ROOT", daemons.root().toString()).split(" ", -1);
    }

    Path file(String name) {
        return daemons.root().resolve(name);
    }

    /// Kills a member's daemon, so that it keeps its vote, and starts it under a wrapper.
    void restart(String member, String... wrapper) {
        daemons.killDaemon(member);
        daemons.wrapDaemon(member, wrapper);
        daemons.startDaemon(member);
    }

    /// Waits until the checks have exactly the fault's findings. Saves the answers behind them if
    /// `PILEUS_RECORD` is set.
    void shows(HealthFault fault) throws IOException {
        var answers = new ConcurrentHashMap<String, AnswerSocket.Answer>();
        await(fault.name())
                .atMost(PATIENCE)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() ->
                        assertThat(HealthFault.findings(assess(answers)))
                                .isEqualTo(fault.findings()));
        if (System.getenv("PILEUS_RECORD") != null) {
            new FaultRecording(Instant.now(), answers).save(fault, daemons.root());
        }
    }

    private HealthReport assess(Map<String, AnswerSocket.Answer> answers)
            throws IOException, InterruptedException {
        answers.clear();
        return AnswerSocket.assess(
                target -> {
                    var answer = AnswerSocket.fetch(daemons.socket("m1"), target);
                    answers.put(target, answer);
                    return answer;
                },
                InstantSource.system());
    }

    @Override
    public void close() {
        daemons.close();
    }
}
