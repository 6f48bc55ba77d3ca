package dev.pileus.model.hosts.services;

import dev.pileus.cloud.CephServices;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.BinaryOperator;

/// Replies of hosts as Ceph 16.2.15 gave them, with other host names.
public final class RecordedHosts {
    public static final String HEALTHY = "{\"status\":\"HEALTH_OK\",\"checks\":{},\"mutes\":[]}";
    public static final String BUSY =
            "Error EBUSY: unsafe to stop osd(s) at this time (25 PGs are or would become offline)";
    private static final String NODES =
            """
            {"mon":{"m1":["a"]},"osd":{"m1":[0],"m4":[1],"m5":[2]},"mds":{"m1":["a"]},"mgr":{"m1":["a"]}}\
            """;

    private RecordedHosts() {}

    /// Answers a script on a host that runs an OSD.
    public static String ceph(String host, String script, String health, int okToStop) {
        if (script.contains("uname -n")) {
            return output(reply("name", 0, host + ".example"), reply("processes", 0, "ceph-osd"));
        }
        if (script.contains("node ls")) {
            return output(
                    reply("nodes0", 127, "not found"),
                    reply("nodes1", 0, NODES),
                    reply("health", 0, health));
        }
        return output(
                reply("osd", okToStop, okToStop == 16 ? BUSY : ""),
                reply("mon", 0, ""),
                reply("mds", 0, ""));
    }

    /// Returns hosts that answer each script with a function of the host's name and the script.
    static HostShells answering(BinaryOperator<String> answers) {
        return new HostShells() {
            @Override
            public String run(String member, String script) {
                return answers.apply(member, script);
            }

            @Override
            public String fill(String member, String template) {
                return template;
            }

            @Override
            public CephServices cephServices() {
                throw new UnsupportedOperationException();
            }
        };
    }

    public static String output(String... replies) {
        return "Welcome" + String.join("", replies) + reply("end", 0, "");
    }

    public static String reply(String name, int code, String said) {
        return "\npileus-reply %s %d\n%s\npileus-reply-end\n".formatted(name, code, said);
    }

    /// Returns a recording of Ceph 16.2.15 or OVN 25.03.
    public static String file(String name) {
        try (var stream = RecordedHosts.class.getResourceAsStream("/services/" + name)) {
            return new String(
                    Objects.requireNonNull(stream, name).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
