package dev.pileus.model.fleet;

import dev.pileus.client.Endpoint;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.ConnectionNames;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.OpeningTexts;
import dev.pileus.model.connections.Route;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.connections.Target;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Collects the clusters that this computer knows, under unique names.
final class FleetEntries {
    private final Map<String, FleetEntry> byName = new LinkedHashMap<>();

    private FleetEntries() {}

    /// Lists the saved connections, the remotes that are not saved, the sandbox, and what cannot be
    /// read.
    static List<FleetEntry> list(
            ConnectionBook book,
            FoundRemotes remotes,
            Optional<Path> sandbox,
            Function<SavedConnection, Route> routes) {
        var entries = new FleetEntries();
        book.connections().forEach(saved -> entries.add(saved.name(), saved, routes.apply(saved)));
        book.faults().forEach(entries::addFault);
        var names = new ConnectionNames(book);
        for (var remote : remotes.remotes()) {
            var connection = Connector.asConfigured(remote);
            if (!names.isSaved(connection)) {
                var name =
                        entries.byName.containsKey(remote.name())
                                ? new Target.RemoteOf(remote.client(), remote.name()).toString()
                                : remote.name();
                entries.add(name, connection, routes.apply(connection));
            }
        }
        sandbox.map(FleetEntries::sandboxAt)
                .ifPresent(one -> entries.add(one.name(), one, Route.ENVIRONMENT));
        for (var problem : remotes.problems()) {
            entries.addFault(
                    problem instanceof FoundRemotes.ConfigProblem.BadRemote bad
                            ? bad.remote()
                            : String.valueOf(problem.file().getFileName()),
                    OpeningTexts.of(problem));
        }
        return List.copyOf(entries.byName.values());
    }

    private static SavedConnection sandboxAt(Path socket) {
        return new SavedConnection(
                "sandbox",
                List.of(new Endpoint.Unix(socket)),
                Optional.empty(),
                new IdentityChoice.Own(),
                "");
    }

    private void add(String wanted, SavedConnection connection, Route route) {
        byName.computeIfAbsent(
                free(wanted), name -> new FleetEntry.Usable(name, connection, route));
    }

    private void addFault(String wanted, Phrase fault) {
        byName.computeIfAbsent(free(wanted), name -> new FleetEntry.Faulty(name, fault));
    }

    private String free(String wanted) {
        var name = wanted;
        for (int number = 2; byName.containsKey(name); number++) {
            name = wanted + "-" + number;
        }
        return name;
    }
}
