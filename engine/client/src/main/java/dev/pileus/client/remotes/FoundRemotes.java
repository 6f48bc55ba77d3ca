package dev.pileus.client.remotes;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// All remotes of the stock clients on this machine, and what could not be read.
public record FoundRemotes(List<Remote> remotes, List<ConfigProblem> problems) {
    public FoundRemotes {
        remotes = List.copyOf(remotes);
        problems = List.copyOf(problems);
    }

    /// Searches all configuration locations of both clients. Blocks on file I/O; writes nothing.
    public static FoundRemotes in(ClientEnvironment surroundings) {
        var found =
                Stream.of(StockClient.values())
                        .map(client -> new RemoteFinder(client, surroundings).find())
                        .toList();
        return new FoundRemotes(
                found.stream().flatMap(part -> part.remotes().stream()).toList(),
                found.stream().flatMap(part -> part.problems().stream()).toList());
    }

    /// Returns the public image servers in the configuration of both clients, those of `incus`
    /// first. Blocks on file I/O, and skips files that cannot be read.
    public static List<ImageRemote> imageRemotesIn(ClientEnvironment surroundings) {
        return Stream.of(StockClient.values())
                .flatMap(client -> new RemoteFinder(client, surroundings).findImageRemotes())
                .toList();
    }

    /// Returns the OCI registries in the configuration of `incus`. An address may hold a login.
    /// Blocks on file I/O, and skips files that cannot be read.
    public static List<ImageRemote> registriesIn(ClientEnvironment surroundings) {
        return new RemoteFinder(StockClient.INCUS, surroundings).findRegistries().toList();
    }

    /// Returns the remote with this name, preferring that of `incus` if there are several.
    public Optional<Remote> named(String name) {
        return remotes.stream().filter(remote -> remote.name().equals(name)).findFirst();
    }

    /// A file of the stock clients that could not be used. The others are used all the same.
    /// Details are English.
    public sealed interface ConfigProblem {
        Path file();

        /// A configuration or certificate file that cannot be read, for example for lack of
        /// permission.
        record Unreadable(Path file, String detail) implements ConfigProblem {}

        /// The content is invalid: not YAML, not a mapping of remotes, or not a certificate.
        record Malformed(Path file, String detail) implements ConfigProblem {}

        /// One remote in the file is invalid.
        record BadRemote(Path file, String remote, String detail) implements ConfigProblem {}
    }
}
