package dev.pileus.model.plan;

import dev.pileus.api.Product;
import dev.pileus.model.store.InstanceKey;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Builds the stock client commands that are equivalent to API requests, quoted for a POSIX shell.
///
/// @param remote the cluster's name in the stock client, empty when it has none
public record StockCommands(Product product, String remote) {
    /// Matches words that need no quoting in a POSIX shell.
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:@%+=,-]+");

    String evacuate(String member, EvacuationMode mode) {
        return line("evacuate", member, mode.word());
    }

    String restore(String member, RestoreMode mode) {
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
        return line(
                Stream.of(
                                Stream.of("cluster"),
                                Stream.of(verbs.split(" ", -1)),
                                Stream.of(named(name)),
                                Stream.of(more))
                        .flatMap(words -> words));
    }

    /// Returns `incus VERBS REMOTE:NAME MORE... --project PROJECT`.
    ///
    /// @param verbs such as `storage create`
    /// @param project empty for entities that belong to no project
    public String of(String verbs, String name, String project, String... more) {
        return line(
                Stream.of(
                                Stream.of(verbs.split(" ", -1)),
                                Stream.of(named(name)),
                                Stream.of(more),
                                project(project))
                        .flatMap(words -> words));
    }

    /// Returns `incus image import FILE... REMOTE:`.
    public String importImage(String project, String... words) {
        return line(
                Stream.of(
                                Stream.of("image", "import"),
                                Stream.of(words),
                                remote.isEmpty() ? Stream.<String>of() : Stream.of(remote + ":"),
                                project(project))
                        .flatMap(all -> all));
    }

    /// Returns `incus image copy images:NAME REMOTE: MORE...`, after a comment line that names the
    /// public server which the stock client knows as `images`.
    public String copyImage(String server, String name, String project, String... more) {
        return "# images: "
                + server
                + "\n"
                + line(
                        Stream.of(
                                        Stream.of("image", "copy", "images:" + name),
                                        Stream.of(remote.isEmpty() ? "local:" : remote + ":"),
                                        Stream.of(more),
                                        project(project))
                                .flatMap(words -> words));
    }

    /// Returns `incus cluster update-certificate REMOTE: CERTIFICATE KEY`.
    public String updateCertificate(String... files) {
        return line(
                Stream.of(
                                Stream.of("cluster", "update-certificate"),
                                remote.isEmpty() ? Stream.<String>of() : Stream.of(remote + ":"),
                                Stream.of(files))
                        .flatMap(words -> words));
    }

    /// Returns `incus move REMOTE:NAME --target MEMBER`.
    public String move(InstanceKey instance, String member) {
        return line(
                Stream.concat(
                        Stream.of("move", named(instance.name()), "--target", member),
                        project(instance.project())));
    }

    /// Returns `incus storage volume move REMOTE:POOL/NAME REMOTE:POOL/NAME --target FROM
    /// --destination-target TO`.
    public String moveVolume(VolumeMove move, String member) {
        var place = named(move.title());
        return line(
                Stream.concat(
                        Stream.of(
                                "storage",
                                "volume",
                                "move",
                                place,
                                place,
                                "--target",
                                move.volume().location(),
                                "--destination-target",
                                member),
                        project(move.volume().project())));
    }

    private static Stream<String> project(String name) {
        return name.isEmpty() || name.equals(InstanceKey.DEFAULT_PROJECT)
                ? Stream.of()
                : Stream.of("--project", name);
    }

    /// Prefixes a name with the remote, if there is one. Needed for further names in a command,
    /// since only the first is prefixed automatically.
    public String named(String name) {
        return remote.isEmpty() ? name : remote + ":" + name;
    }

    private String line(Stream<String> words) {
        return product.command()
                + words.map(StockCommands::quoted).collect(Collectors.joining(" ", " ", ""));
    }

    private static String quoted(String word) {
        return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
