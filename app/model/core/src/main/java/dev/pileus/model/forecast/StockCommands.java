package dev.pileus.model.forecast;

import dev.pileus.api.Product;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.ties.AttachedVolume;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Builds the stock client commands that are equivalent to API requests, quoted for a POSIX shell.
///
/// @param remote the cluster's name in the stock client, empty when it has none
public record StockCommands(Product product, String remote) {
    /// Matches a word that is a command-line flag, such as `--force` or `-c`.
    private static final Pattern FLAG = Pattern.compile("--[a-z][a-z-]*(=.*)?|-[a-z]");

    /// The command-line flags that take the next word as their value.
    private static final Set<String> WITH_VALUE =
            Set.of("--target", "--destination-target", "--type", "--alias", "-c");

    /// Returns a builder for a command whose arguments are free user input, and must not be
    /// mistaken for flags.
    ///
    /// @param verbs such as `storage volume create`
    public StockCommand command(String verbs) {
        return new StockCommand(product.command(), verbs);
    }

    /// Returns whether the client is `lxc`, which spells some commands differently from `incus`.
    public boolean isLxc() {
        return product == Product.LXD;
    }

    public String evacuate(String member, EvacuationMode mode) {
        return line("evacuate", member, mode.word());
    }

    public String restore(String member, RestoreMode mode) {
        return line("restore", member, mode.word());
    }

    private String line(String verb, String member, String action) {
        return action.isEmpty()
                ? cluster(verb, member)
                : cluster(verb, member, "--action=" + action);
    }

    /// Returns `incus cluster VERBS REMOTE:NAME MORE...`.
    ///
    /// @param verbs such as `remove` or `group assign`
    public String cluster(String verbs, String name, String... more) {
        return of("cluster " + verbs, name, "", more);
    }

    /// Returns `incus VERBS REMOTE:NAME MORE... --project PROJECT`.
    ///
    /// @param verbs such as `storage create`
    /// @param project empty for entities that belong to no project
    /// @param more arguments and flags; a word that looks like a flag is taken for one
    public String of(String verbs, String name, String project, String... more) {
        return append(command(verbs).arguments(named(name)), more).project(project).line();
    }

    /// Returns `incus image import FILE... REMOTE:`.
    public String importImage(String project, String... words) {
        return append(command("image import"), words)
                .arguments(remoteAlone())
                .project(project)
                .line();
    }

    /// Returns `incus image copy images:NAME REMOTE: MORE...`, after a comment line that names the
    /// public server which the stock client knows as `images`.
    public String copyImage(String server, String name, String project, String... more) {
        var copy =
                command("image copy")
                        .arguments("images:" + name, remote.isEmpty() ? "local:" : remote + ":");
        return "# images: " + server + "\n" + append(copy, more).project(project).line();
    }

    /// Returns `incus cluster update-certificate REMOTE: CERTIFICATE KEY`.
    public String updateCertificate(String... files) {
        return command("cluster update-certificate")
                .arguments(remoteAlone())
                .arguments(files)
                .line();
    }

    /// Returns `incus move REMOTE:NAME --target MEMBER`.
    public String move(InstanceKey instance, String member) {
        return of("move", instance.name(), instance.project(), "--target", member);
    }

    /// Returns the command that copies a local volume to another member.
    public String copyVolume(AttachedVolume volume, String from, String to) {
        return command("storage volume copy")
                .arguments(named(volume.title()), named(volume.title()))
                .flag("--target", from)
                .flag("--destination-target", to)
                .project(volume.project())
                .line();
    }

    /// Returns the command that deletes a local volume on one member.
    public String deleteVolume(AttachedVolume volume, String member) {
        return of(
                "storage volume delete",
                volume.pool(),
                volume.project(),
                volume.name(),
                "--target",
                member);
    }

    /// Returns `incus storage volume move REMOTE:POOL/NAME REMOTE:POOL/NAME --target FROM
    /// --destination-target TO`.
    public String moveVolume(VolumeMove move, String member) {
        return command("storage volume move")
                .arguments(named(move.title()), named(move.title()))
                .flag("--target", move.volume().location())
                .flag("--destination-target", member)
                .project(move.volume().project())
                .line();
    }

    /// Returns the commands that change the groups of a member. Clients of Incus disagree on how
    /// `group assign` takes several groups, and that of LXD 5.0 has no `group add`.
    public List<String> regroup(
            String member, Collection<String> before, Collection<String> after) {
        if (Set.copyOf(before).equals(Set.copyOf(after))) {
            return List.of();
        }
        if (product == Product.LXD || after.size() == 1) {
            return List.of(group("assign", member, String.join(",", after)));
        }
        return Stream.concat(
                        after.stream()
                                .filter(one -> !before.contains(one))
                                .map(one -> group("add", member, one)),
                        before.stream()
                                .filter(one -> !after.contains(one))
                                .map(one -> group("remove", member, one)))
                .toList();
    }

    private String group(String verb, String member, String group) {
        return command("cluster group " + verb).arguments(named(member), group).line();
    }

    /// Prefixes a name with the remote, if there is one. Needed for further names in a command,
    /// since only the first is prefixed automatically.
    public String named(String name) {
        return remote.isEmpty() ? name : remote + ":" + name;
    }

    private String[] remoteAlone() {
        return remote.isEmpty() ? new String[0] : new String[] {remote + ":"};
    }

    private static StockCommand append(StockCommand command, String... words) {
        var rest = List.of(words).iterator();
        while (rest.hasNext()) {
            var word = rest.next();
            if (WITH_VALUE.contains(word) && rest.hasNext()) {
                command.flag(word).flag(rest.next());
            } else if (FLAG.matcher(word).matches()) {
                command.flag(word);
            } else {
                command.arguments(word);
            }
        }
        return command;
    }
}
