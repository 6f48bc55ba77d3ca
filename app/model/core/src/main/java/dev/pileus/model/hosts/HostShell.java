package dev.pileus.model.hosts;

import dev.pileus.api.Server;
import dev.pileus.base.PackagedText;
import dev.pileus.base.ShellWords;
import dev.pileus.client.Endpoint;
import dev.pileus.client.HostAddress;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A root shell on the host of a running daemon, if there is one. A socket tells its host, and for
/// an address the cluster's host access is used. All methods block.
public final class HostShell {
    private static final Logger LOG = LoggerFactory.getLogger(HostShell.class);
    private static final String VIEW = PackagedText.read(HostShell.class, "host-view.sh");
    private static final String REMOVAL =
            PackagedText.read(HostShell.class, "remove-scan-folder.sh");
    private static final Duration SCRIPT_TIMEOUT = Duration.ofSeconds(40);

    private final Hosts hosts;
    private final HostTarget member;
    private final Server daemon;
    private volatile HostReply.@Nullable Failure failure;

    private HostShell(
            ClusterConnection connection,
            HostSettings access,
            String name,
            String url,
            Server daemon) {
        hosts = Hosts.of(connection.route(), access);
        member = new HostTarget(name, url);
        this.daemon = daemon;
    }

    /// Returns the shell of the server that answers on a connection.
    ///
    /// @param name with the server's address, fills in the host access
    public static HostShell ofServer(HostSettings access, ClusterConnection server, String name) {
        return answering(access, server, name, server.api().firstEndpoint().toString());
    }

    /// Returns the shell of a member.
    ///
    /// @param name empty for the server that answers
    public static HostShell ofMember(
            ClusterConnection connection, HostSettings access, ClusterImage cluster, String name) {

        var contact = cluster.server().environment().serverName();
        var member = name.isEmpty() ? contact : name;
        var url =
                cluster.member(member)
                        .map(listed -> listed.member().url())
                        .filter(listed -> !listed.isEmpty())
                        .orElse(connection.api().firstEndpoint().toString());
        return member.equals(contact)
                ? answering(access, connection, member, url)
                : new HostShell(
                        connection,
                        access,
                        member,
                        url,
                        connection.api().server().get(member).value());
    }

    private static HostShell answering(
            HostSettings access, ClusterConnection connection, String name, String url) {
        var own = access;
        if (connection.api().firstEndpoint() instanceof Endpoint.Unix socket) {
            var host =
                    socket.remote()
                            .map(remote ->
                                    new HostAccess.Host(
                                            HostAccess.Way.SSH,
                                            String.join(" ", remote.host().arguments())))
                            .orElse(new HostAccess.Host(HostAccess.Way.THIS_COMPUTER, ""));
            own = access.with(new HostTarget(name, url), host, access.stateDirectory());
        }
        return new HostShell(connection, own, name, url, connection.api().server().get());
    }

    /// Reads the host, and changes nothing.
    ///
    /// @param paths absolute, relative to the state directory, or of a [HostView#dataset]
    public HostView view(List<HostAddress> peers, List<String> paths) {
        var arguments = new ArrayList<String>();
        arguments.add(pid());
        arguments.add(daemon.environment().certificate().replaceAll("\\s", ""));
        arguments.add(
                peers.stream()
                        .map(HostView::word)
                        .filter(word -> word.matches("[\\w.:/-]+"))
                        .collect(Collectors.joining(" ")));
        arguments.addAll(paths);
        return switch (run(VIEW, arguments)) {
            case HostReply.Succeeded(var output) -> new HostView(output);
            case HostReply.Failure failed -> {
                LOG.debug("No shell on the host of {}: {}", member.name(), failed);
                failure = failed;
                yield HostView.NONE;
            }
        };
    }

    /// Returns why [#view] has read nothing, although there is a way to the host.
    public Optional<Phrase> failure() {
        return Optional.ofNullable(failure)
                .filter(failed -> !(failed instanceof HostReply.NoAccess))
                .map(HostReply.Failure::summary);
    }

    /// Removes the empty folder that a scan for lost instances has made, if the host lacked it
    /// before.
    ///
    /// @param folder relative to the state directory
    public void removeScanFolder(HostView before, String folder) {
        if (before.at(folder).content() != HostView.Content.ABSENT) {
            return;
        }
        var path = before.directory().orElseThrow() + "/" + folder;
        if (run(REMOVAL, List.of(pid(), path)) instanceof HostReply.Failure failed) {
            LOG.warn("{} stays on the host of {}: {}", folder, member.name(), failed);
        }
    }

    /// Runs a script of a POSIX shell.
    public HostReply run(String script, List<String> arguments) {
        var words = arguments.stream().map(ShellWords::quoted).collect(Collectors.joining(" "));
        var input = "set -- %s\n{\n%s\n} < /dev/null\n".formatted(words, script);
        try {
            return hosts.run(member, "sh -s", input, SCRIPT_TIMEOUT);
        } catch (CancellationException cancelled) {
            return new HostReply.Unusable(Phrase.of("plan.result.interrupted"));
        }
    }

    private String pid() {
        return Long.toString(daemon.environment().serverPid());
    }
}
