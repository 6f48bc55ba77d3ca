package dev.pileus.model.repair;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;

/// The Raft configuration of the database, as stored on one member's disk.
///
/// @param newest the latest log entry or dqlite segment ID on that member, as the server prints it;
///   empty if not reported
/// @param list the member list as the server's original YAML
public record RaftMembers(List<Holder> holders, String newest, String list) {
    /// The value before any member's configuration was read.
    public static final RaftMembers UNKNOWN = new RaftMembers(List.of(), "", "");

    private static final Pattern NEWEST =
            Pattern.compile("(?m)^# Latest (?:dqlite segment ID|log entry): (.+)$");

    private static final Pattern BEGIN = Pattern.compile("(?m)^members:");
    private static final Pattern ADDRESS = Pattern.compile("(?m)(address: *)(\\S+)$");

    public RaftMembers {
        holders = List.copyOf(holders);
    }

    /// One node of the Raft configuration.
    ///
    /// @param address `host:port`
    /// @param role `voter`, `stand-by` or `spare`
    public record Holder(String name, String address, String role) {}

    /// Parses the output of the command [AdminCommands#show()].
    ///
    /// @throws IllegalArgumentException if the text contains no valid member list
    public static RaftMembers parse(String text) {
        var begin = BEGIN.matcher(text);
        return read(begin.find() ? text.substring(begin.start()) : text, text);
    }

    /// @param list the YAML of the member list
    /// @param text the whole output, including what `ssh` and the server printed before the list
    private static RaftMembers read(String list, String text) {
        try {
            var yaml = new Yaml(new SafeConstructor(new LoaderOptions())).<Object>load(list);
            if (yaml instanceof Map<?, ?> document
                    && document.get("members") instanceof List<?> rows) {
                var holders = new ArrayList<Holder>();
                for (var row : rows) {
                    if (row instanceof Map<?, ?> member) {
                        holders.add(
                                new Holder(
                                        text(member, "name"),
                                        text(member, "address"),
                                        text(member, "role")));
                    }
                }
                var newest = NEWEST.matcher(text);
                return new RaftMembers(holders, newest.find() ? newest.group(1).strip() : "", list);
            }
        } catch (YAMLException notYaml) {
            throw new IllegalArgumentException(text, notYaml);
        }
        throw new IllegalArgumentException(text);
    }

    /// Returns the YAML member list with the addresses replaced, for [AdminCommands#edit(String)].
    ///
    /// @param addresses `host:port` by the member's name
    public String moved(Map<String, String> addresses) {
        var present =
                holders.stream()
                        .collect(
                                Collectors.toMap(
                                        Holder::address,
                                        holder ->
                                                addresses.getOrDefault(
                                                        holder.name(), holder.address())));
        return ADDRESS.matcher(list)
                .replaceAll(found ->
                        Matcher.quoteReplacement(
                                found.group(1)
                                        + present.getOrDefault(found.group(2), found.group(2))));
    }

    /// Returns the Raft nodes that are not cluster members.
    ///
    /// @param known the names of the cluster members; if empty, they were not read yet and the
    ///   result is empty
    public List<Holder> leftovers(List<String> known) {
        return known.isEmpty()
                ? List.of()
                : holders.stream().filter(holder -> !known.contains(holder.name())).toList();
    }

    /// Returns the name of the member whose address has this host, or the host itself if none has.
    public String nameOf(String host) {
        return holders.stream()
                .filter(holder -> holder.address().startsWith(host + ":"))
                .map(Holder::name)
                .findFirst()
                .orElse(host);
    }

    /// Returns the name of the member on this computer: the one named like the host or the state
    /// directory, else one with a local address. Falls back to the host name.
    public String nameHere(Path directory) {
        var names = List.of(hostName(), String.valueOf(directory.getFileName()));
        return Stream.<Predicate<Holder>>of(
                        holder -> names.contains(holder.name()), RaftMembers::isHere)
                .flatMap(rule -> holders.stream().filter(rule))
                .map(Holder::name)
                .findFirst()
                .orElse(hostName());
    }

    private static String hostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException nameless) {
            return "localhost";
        }
    }

    private static boolean isHere(Holder holder) {
        try {
            var host = holder.address().replaceFirst(":\\d+$", "");
            return NetworkInterface.getByInetAddress(InetAddress.getByName(host)) != null;
        } catch (IOException unknown) {
            return false;
        }
    }

    private static String text(Map<?, ?> member, String key) {
        var value = member.get(key);
        return value == null ? "" : value.toString();
    }
}
