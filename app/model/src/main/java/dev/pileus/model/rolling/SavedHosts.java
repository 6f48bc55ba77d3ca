package dev.pileus.model.rolling;

import dev.pileus.client.Endpoint;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.hosts.HostAccess;
import dev.pileus.model.hosts.HostCommands;
import dev.pileus.model.hosts.HostInquiry;
import dev.pileus.model.hosts.HostSettings;
import dev.pileus.model.hosts.services.HostAnswers;
import dev.pileus.model.hosts.services.HostServices;
import dev.pileus.model.hosts.services.HostStatements;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Implements [HostInquiry] with a [HostSettingsFile] and the host access of a rolling maintenance.
record SavedHosts(ClusterConnection connection, RunStore store, InstantSource time)
        implements HostInquiry {
    private HostSettingsFile file() {
        var saved = connection.connection();
        var addresses =
                saved.endpoints().stream()
                        .filter(Endpoint.Https.class::isInstance)
                        .map(Endpoint::toString)
                        .toList();
        return new HostSettingsFile(store.hostFile(), saved.name(), addresses);
    }

    @Override
    public Optional<HostSettings> saved() {
        return unlessRefused(file()::read);
    }

    @Override
    public HostSettings settings() {
        return saved().orElseGet(this::proposed);
    }

    /// Keeps an earlier certificate's gate command, so that saving again does not drop it.
    private HostSettings proposed() {
        var last = store.lastRequest();
        return new HostSettings(
                last.map(RollingRequest::access).orElse(HostAccess.BY_HAND),
                last.map(RollingRequest::commands)
                        .orElseGet(() -> HostCommands.usual(connection.server().product()))
                        .stateDirectory(),
                Set.of(),
                file().earlierGateCommand());
    }

    private static <T> Optional<T> unlessRefused(Supplier<Optional<T>> reading) {
        try {
            return reading.get();
        } catch (RollingRunner.RefusedException reportedByStatements) {
            return Optional.empty();
        }
    }

    @Override
    public void save(HostSettings settings) {
        file().write(settings);
        if (connection.isAnswered() && connection.connection().pin().isEmpty()) {
            store.rememberKey();
        }
    }

    @Override
    public HostStatements statements() {
        return file().statements();
    }

    @Override
    public HostAnswers ask(ClusterImage image, Collection<String> members) {
        if (members.stream().allMatch(member -> HostServices.toAsk(image, member).isEmpty())) {
            return HostAnswers.NONE;
        }
        var settings = settings();
        var usual =
                RollingRequest.of(
                        RollingRequest.Job.REBOOT, List.copyOf(members), image.server().product());
        var request =
                usual.with(settings.access())
                        .with(usual.commands().withStateDirectory(settings.stateDirectory()));
        return new IdentifiedHosts(
                        new ShellHosts(connection.route()),
                        request,
                        image,
                        List.of(),
                        connection::cephServices)
                .ask(members, _ -> true, time);
    }
}
