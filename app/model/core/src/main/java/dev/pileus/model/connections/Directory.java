package dev.pileus.model.connections;

import dev.pileus.client.Endpoint;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.client.remotes.FoundRemotes.ConfigProblem;
import dev.pileus.client.remotes.Remote;
import dev.pileus.client.remotes.Remote.Authentication;
import dev.pileus.model.connections.Resolution.Origin;
import dev.pileus.model.text.Phrase;
import dev.pileus.trust.Authority;
import dev.pileus.trust.Fingerprint;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Resolves a name or address to connection settings: looks among the saved connections first, then
/// among the remotes of `incus` and `lxc`.
final class Directory {
    private final ConnectionBook book;
    private final Supplier<FoundRemotes> remotes;

    Directory(ConnectionBook book, Supplier<FoundRemotes> remotes) {
        this.book = book;
        this.remotes = remotes;
    }

    /// Resolves a target.
    ///
    /// @param route the one that the user has chosen, if any
    Resolution find(Target target, Optional<Route> route) {
        return switch (target) {
            case Target.Address(var endpoint) -> byAddress(endpoint, route);
            case Target.Name(var name) ->
                    book.named(name)
                            .map(Directory::saved)
                            // Reports a faulty saved entry instead of using a remote of the same
                            // name, which would lack its production and read-only marks.
                            .or(() -> book.fault(name).map(Resolution.Unusable::new))
                            .or(() -> remotes.get().named(name).map(Directory::stock))
                            .orElseGet(() -> unknown(name, name));
            case Target.RemoteOf(var client, var name) ->
                    remotes.get().remotes().stream()
                            .filter(remote -> remote.client() == client)
                            .filter(remote -> remote.name().equals(name))
                            .findFirst()
                            .map(Directory::stock)
                            .orElseGet(() -> unknown(target.toString(), name));
        };
    }

    /// Lists the saved connections, followed by the remotes.
    Stream<SavedConnection> connections() {
        return Stream.concat(
                book.connections().stream(),
                remotes.get().remotes().stream().map(Directory::asConfigured));
    }

    static SavedConnection asConfigured(Remote remote) {
        return signsOn(remote) ? Logins.using(connection(remote)) : connection(remote);
    }

    private static boolean signsOn(Remote remote) {
        return remote.authentication() == Authentication.SINGLE_SIGN_ON;
    }

    static SavedConnection connection(Remote remote) {
        return new SavedConnection(
                remote.name(),
                remote.endpoints(),
                remote.pinned().map(Fingerprint::of),
                remote.identity()
                        .<IdentityChoice>map(IdentityChoice.Files::new)
                        .orElseGet(IdentityChoice.Own::new),
                remote.project(),
                SavedConnection.ConnectionMark.NONE,
                authority(remote));
    }

    /// Returns the certificate authority to trust for a remote. If the remote has no `client.ca`
    /// and its stored server certificate fails validation, returns `Authority.SYSTEM`, with which
    /// only the pinned certificate is accepted.
    private static Authority authority(Remote remote) {
        var authority = remote.authority();
        boolean counts =
                authority.file().isPresent()
                        || authority.equals(Authority.SYSTEM)
                        || remote.pinned().map(List::of).map(authority::vouchesFor).orElse(true);
        return counts ? authority : Authority.SYSTEM;
    }

    /// Resolves an address. A known one reuses its pinned fingerprint and client certificate. Among
    /// clusters that share a private address, only the route can choose.
    private Resolution byAddress(Endpoint endpoint, Optional<Route> route) {
        var known =
                book.connections().stream()
                        .filter(one -> one.endpoints().contains(endpoint))
                        .toList();
        var unknown = new Resolution.Found(fresh(endpoint, List.of(endpoint)), Origin.NEW_ADDRESS);
        var names = new ConnectionNames(book);
        if (known.stream().allMatch(one -> names.isSameCluster(known.getFirst(), one))) {
            return known.stream()
                    .findFirst()
                    .map(Directory::saved)
                    .or(() -> stockAt(endpoint).map(Directory::stock))
                    .orElse(unknown);
        }
        if (route.isEmpty()) {
            return new Resolution.Unusable(
                    Phrase.of(
                            "opening.ambiguous",
                            ConnectionNames.addressOf(endpoint),
                            String.join(", ", known.stream().map(SavedConnection::name).toList())));
        }
        return known.stream()
                .filter(one -> book.route(one).equals(route.get()))
                .findFirst()
                .map(Directory::saved)
                .orElse(unknown);
    }

    /// Finds a remote with this address, and prefers one that needs no login.
    private Optional<Remote> stockAt(Endpoint endpoint) {
        return remotes.get().remotes().stream()
                .filter(remote -> remote.endpoints().contains(endpoint))
                .min(Comparator.comparing(Remote::authentication));
    }

    /// Creates connection settings for addresses that are not saved: no pinned fingerprint, and the
    /// console's own client certificate.
    static SavedConnection fresh(Endpoint named, List<Endpoint> endpoints) {
        var name =
                switch (named) {
                    case Endpoint.Https https -> https.host();
                    case Endpoint.Unix unix -> unix.toString();
                };
        return new SavedConnection(name, endpoints, Optional.empty(), new IdentityChoice.Own(), "");
    }

    private static Resolution saved(SavedConnection connection) {
        return new Resolution.Found(connection, Origin.SAVED);
    }

    private static Resolution stock(Remote remote) {
        return new Resolution.Found(asConfigured(remote), Origin.STOCK_REMOTE);
    }

    /// Explains why a name was not found: reports the remote's entry if that is faulty, or else
    /// lists the existing names and the unreadable configuration files that might define it.
    private Resolution unknown(String typed, String name) {
        var found = remotes.get();
        for (var problem : found.problems()) {
            if (problem instanceof ConfigProblem.BadRemote bad && bad.remote().equals(name)) {
                return new Resolution.Unusable(OpeningTexts.of(problem));
            }
        }
        var saved = book.connections().stream().map(SavedConnection::name);
        var stock = found.remotes().stream().map(Remote::name);
        return new Resolution.UnknownName(
                typed,
                Stream.concat(saved, stock).distinct().sorted().toList(),
                found.problems().stream()
                        .filter(problem -> !(problem instanceof ConfigProblem.BadRemote))
                        .map(OpeningTexts::of)
                        .toList());
    }
}
