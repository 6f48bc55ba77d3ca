package dev.pileus.desktop.connections.wizard;

import dev.pileus.client.Endpoint;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.client.remotes.Remote;
import dev.pileus.client.remotes.StockClient;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.model.connections.ConnectionNames;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.OpeningTexts;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the remotes of the stock clients (`incus`, `lxc`) in the background. FX thread only.
final class StockRemotes {
    private static final Logger LOG = LoggerFactory.getLogger(StockRemotes.class);

    private final Supplier<FoundRemotes> source;
    private final Tasks tasks;
    private final Lifetime lifetime;
    private final ReadOnlyObjectWrapper<Optional<Found>> found =
            new ReadOnlyObjectWrapper<>(Optional.empty());

    StockRemotes(Supplier<FoundRemotes> source, Tasks tasks, Lifetime lifetime) {
        this.source = source;
        this.tasks = tasks;
        this.lifetime = lifetime;
    }

    /// The result of reading the clients' configuration.
    ///
    /// @param problems files that could not be used
    record Found(List<Offer> offers, List<Phrase> problems) {
        Found {
            offers = List.copyOf(offers);
            problems = List.copyOf(problems);
        }
    }

    /// Returns the remotes and configuration errors of the latest read; empty until the first read
    /// has finished.
    ReadOnlyObjectProperty<Optional<Found>> found() {
        return found.getReadOnlyProperty();
    }

    /// Returns whether a read has finished with neither remotes nor errors.
    boolean foundNothing() {
        return found.get()
                .filter(read -> read.offers().isEmpty() && read.problems().isEmpty())
                .isPresent();
    }

    void refresh() {
        tasks.start(
                "read stock remotes",
                lifetime,
                source::get,
                remotes -> found.set(Optional.of(read(remotes))),
                failed -> {
                    LOG.error("The remotes of the stock clients were not read", failed);
                    found.set(Optional.of(new Found(List.of(), List.of(unknown(failed)))));
                });
    }

    private static Found read(FoundRemotes remotes) {
        return new Found(
                remotes.remotes().stream().map(Offer::of).toList(),
                remotes.problems().stream().map(OpeningTexts::of).toList());
    }

    private static Phrase unknown(Throwable failed) {
        return Phrase.of("connect.found.failed", String.valueOf(failed.getMessage()));
    }

    /// A server that a stock client knows, or whose socket was found on this machine.
    ///
    /// @param id unique, e.g. `incus:prod`
    /// @param product Incus or LXD, after the client that has the remote
    /// @param where its addresses
    /// @param knowledge a note on its authentication, e.g. that its certificate is already known
    record Offer(
            String id,
            String name,
            String product,
            Phrase where,
            Phrase knowledge,
            boolean isDefault,
            SavedConnection connection) {
        static Offer of(Remote remote) {
            return new Offer(
                    remote.client().command() + ":" + remote.name(),
                    remote.name(),
                    product(remote.client()),
                    where(remote.endpoints()),
                    knowledge(remote),
                    remote.isDefault(),
                    Connector.asConfigured(remote));
        }

        private static String product(StockClient client) {
            return switch (client) {
                case INCUS -> "Incus";
                case LXC -> "LXD";
            };
        }

        private static Phrase where(List<Endpoint> endpoints) {
            return new Phrase.Joined(
                    ", ",
                    endpoints.stream()
                            .map(ConnectionNames::addressOf)
                            .map(Phrase::verbatim)
                            .toList());
        }

        private static Phrase knowledge(Remote remote) {
            if (remote.authentication() == Remote.Authentication.SINGLE_SIGN_ON) {
                return Phrase.of("connect.found.singleSignOn");
            }
            if (remote.endpoints().stream().allMatch(Endpoint.Unix.class::isInstance)) {
                return Phrase.of("connect.found.socket");
            }
            return Phrase.of(
                    remote.pinned().isPresent() || remote.authority().file().isPresent()
                            ? "connect.found.certificateKnown"
                            : "connect.found.certificateUnknown");
        }
    }
}
