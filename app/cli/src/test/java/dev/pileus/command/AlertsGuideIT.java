package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.base.ShellWords;
import dev.pileus.testkit.BareHost;
import dev.pileus.testkit.BareHosts;
import dev.pileus.testkit.RealHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Runs the units of the guide's page on alerts under a real systemd, and gives their output to its
/// rules with `promtool`.
@RealHosts
class AlertsGuideIT {
    private static final String FOLDER = "/var/lib/prometheus/node-exporter";
    private static final Pattern CODE_BLOCK = Pattern.compile("(?s)```\\w+\n(.*?)```");

    /// The values of the checks' time, one per minute, on the clock of `promtool` that starts at 0.
    private static final String ADVANCING = "0+60x90";

    private static final String STOPPED = "0+0x90";

    @Test
    void alertsOfAnErrorAnOutageAndAStoppedTimer() throws IOException {
        var blocks = blocks("en");
        assertThat(blocks("ja")).isEqualTo(blocks);
        try (var hosts = BareHosts.start(1)) {
            hosts.startIncus();
            var host = hosts.host("srv-a");
            installForAlice(host);
            for (var unit : blocks.subList(0, 2)) {
                host.write(unit.lines().findFirst().orElseThrow().substring("# ".length()), unit);
            }
            host.write("/root/rules.yml", blocks.get(3));

            assertThat(shell(host, blocks.get(2)).strip())
                    .isEqualTo("pileus_check_up{cluster=\"prod\"} 1");
            assertThat(shell(host, "systemctl list-timers pileus-check.timer"))
                    .containsPattern(":\\d[05]:00");
            shell(host, "systemctl stop pileus-check.timer pileus-check.service");
            var healthy = check(host);
            assertFiring(host, series(healthy, ADVANCING));
            assertFiring(host, series(healthy, STOPPED), "PileusNotRunning");
            assertFiring(host, "", "PileusNotRunning");

            shell(host, "mkdir /srv/small; mount -t tmpfs -o size=100m small /srv/small");
            host.incus("storage", "create", "small", "dir", "source=/srv/small").output();
            shell(host, "fallocate -l 99M /srv/small/filler");
            assertFiring(host, series(check(host), ADVANCING), "PileusError");

            host.incus("config", "unset", "core.https_address").output();
            assertFiring(host, series(check(host), ADVANCING), "PileusUnreachable");
        }
    }

    private static List<String> blocks(String language) throws IOException {
        var page = Files.readString(Path.of("../docs/guide", language, "alerts.md"));
        return CODE_BLOCK.matcher(page).results().map(found -> found.group(1)).toList();
    }

    /// Installs a copy of this build as `pileus`, for a user who has the server as the remote
    /// `prod`.
    private static void installForAlice(BareHost host) {
        var classPath = System.getProperty("java.class.path");
        host.write(
                "/root/install",
                """
                mkdir /opt/pileus
                for entry in $(echo %s | tr : ' '); do
                    copy=/opt/pileus/$((count += 1))
                    [ ! -e "$entry" ] || cp -r "$entry" "$copy"
                    path=$path:$copy
                done
                echo "exec %s/bin/java -XX:TieredStopAtLevel=1 -cp $path %s \\"\\$@\\"" >/usr/local/bin/pileus
                sed -i '1i#!/bin/sh' /usr/local/bin/pileus
                chmod -R a+rX /opt/pileus
                chmod 755 /usr/local/bin/pileus
                useradd --create-home alice
                """
                        .formatted(
                                ShellWords.quoted(classPath),
                                System.getProperty("java.home"),
                                CommandMain.class.getName()));
        shell(host, "bash -e /root/install; mkdir -p " + FOLDER);
        host.incus("config", "set", "core.https_address=127.0.0.1:8443").output();
        var token = host.incus("config", "trust", "add", "alice", "--quiet").output().strip();
        shell(host, "runuser -u alice -- incus remote add prod " + token);
    }

    private static String check(BareHost host) {
        return shell(host, "systemctl start pileus-check.service; cat " + FOLDER + "/pileus.prom");
    }

    /// Returns the samples as input series that keep their values for 90 minutes.
    private static String series(String metrics, String times) {
        return metrics.lines()
                .filter(line -> line.startsWith("pileus_"))
                .map(line -> {
                    int end = line.lastIndexOf(' ');
                    var values =
                            line.contains("_timestamp_")
                                    ? times
                                    : line.substring(end + 1) + "+0x90";
                    return "{series: '%s', values: '%s'}".formatted(line.substring(0, end), values);
                })
                .collect(Collectors.joining(", "));
    }

    /// Fails unless exactly these alerts fire after 30 minutes.
    private static void assertFiring(BareHost host, String series, String... alerts) {
        var samples =
                Stream.of(alerts)
                        .map("{labels: '{alertname=\"%s\"}', value: 1}"::formatted)
                        .collect(Collectors.joining(", "));
        host.write(
                "/root/test.yml",
                """
                rule_files: [rules.yml]
                tests:
                  - interval: 1m
                    input_series: [%s]
                    promql_expr_test:
                      - expr: group by (alertname) (ALERTS{alertstate="firing"})
                        eval_time: 30m
                        exp_samples: [%s]
                """
                        .formatted(series, samples));
        assertThat(shell(host, "promtool test rules /root/test.yml 2>&1 || true"))
                .as(series)
                .contains("SUCCESS");
    }

    private static String shell(BareHost host, String script) {
        return host.run("sh", "-c", ShellWords.sshArgument("set -e +f; unset IFS; " + script));
    }
}
