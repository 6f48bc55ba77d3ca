package dev.pileus.model.hosts.services;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.hosts.CommandShell;
import dev.pileus.model.hosts.HostAccess;
import dev.pileus.model.hosts.HostReply;
import dev.pileus.model.hosts.Hosts;
import dev.pileus.model.hosts.OwnAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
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

    /// Returns an inquiry whose hosts answer each script with a function of the host's name and the
    /// script.
    static HostInquiry answering(ClusterImage image, BinaryOperator<String> answers) {
        var hosts =
                hosts(
                        HostAccess.ssh("{member}"),
                        (host, script) ->
                                asksIdentity(script)
                                        ? identity(image.member(host).orElseThrow().member().url())
                                        : new HostReply.Succeeded(answers.apply(host, script)));
        return new HostInquiry(
                hosts,
                image,
                List.of(),
                () -> {
                    throw new UnsupportedOperationException();
                });
    }

    /// Returns hosts that reply with a function of the destination and the command.
    public static Hosts hosts(HostAccess access, BiFunction<String, String, HostReply> replies) {
        return new Hosts(access, "/state", host -> new Shell(host, replies), false);
    }

    private record Shell(String host, BiFunction<String, String, HostReply> replies)
            implements CommandShell {

        @Override
        public HostReply run(String command, String input) {
            return replies.apply(host, command);
        }
    }

    public static boolean asksIdentity(String script) {
        return script.equals(OwnAddress.command("/state"));
    }

    /// Returns the row that the local database of the member with this URL holds.
    public static HostReply identity(String url) {
        var address = url.substring("https://".length());
        var type = (char) (2 * address.length() + 13);
        return new HostReply.Succeeded("=" + type + "cluster.https_address" + address);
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
