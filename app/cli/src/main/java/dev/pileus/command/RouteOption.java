package dev.pileus.command;

import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.Route;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.text.Phrase;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/// The option `--via`, as a picocli mixin.
final class RouteOption {
    @Option(
            names = "--via",
            paramLabel = "ROUTE",
            converter = RouteText.class,
            order = 799,
            description =
                    "go through the bastion ssh://USER@HOST or a proxy URL, or direct; saved with a token or login")
    @Nullable Route route;

    boolean isGiven() {
        return route != null;
    }

    /// Returns a connector that resolves an address to the cluster behind this route.
    Connector resolving(Connector connector) {
        return route == null ? connector : connector.via(route);
    }

    /// Returns the connector for one connection. Other clusters must keep their saved routes.
    Connector applyTo(Connector connector, SavedConnection connection) {
        if (route == null) {
            return connector;
        }
        if (!Route.canBeChosenFor(connection.endpoints())) {
            throw new CommandFailure(Phrase.of("opening.viaSocket"), CommandFailure.USAGE);
        }
        return connector.via(route);
    }

    static final class RouteText implements ITypeConverter<Route> {
        @Override
        public Route convert(String text) {
            try {
                return Route.parse(text);
            } catch (IllegalArgumentException wrong) {
                throw new TypeConversionException(wrong.getMessage());
            }
        }
    }
}
