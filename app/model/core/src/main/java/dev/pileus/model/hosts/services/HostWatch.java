package dev.pileus.model.hosts.services;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Repeater;
import dev.pileus.model.hosts.HostSettings;
import dev.pileus.model.hosts.SavedHosts;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Keeps the answers of the services on the hosts recent in a live image: about the member that the
/// user looks at, and about the one on which the health checks ask. Thread-safe.
public final class HostWatch implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(30);

    private final Supplier<SavedHosts> saved;
    private final InstantSource time;
    private final Consumer<Record> observations;
    private final Repeater asking =
            new Repeater("host-services", INTERVAL, Duration.ofMillis(500), this::ask);
    private volatile ClusterImage image = ClusterImage.nothing();
    private volatile Optional<String> selected = Optional.empty();

    /// Only the asking thread uses them.
    private HostAnswers answers = HostAnswers.NONE;

    private Optional<HostSettings> askedWith = Optional.empty();

    public HostWatch(
            Supplier<SavedHosts> saved, InstantSource time, Consumer<Record> observations) {
        this.saved = saved;
        this.time = time;
        this.observations = observations;
        asking.start();
    }

    /// Accepts the newest image. Returns at once.
    public void show(ClusterImage newest) {
        var before = image;
        image = newest;
        if (!HostStatements.subjects(before).equals(HostStatements.subjects(newest))
                || !standing(before).equals(standing(newest))) {
            asking.ask();
        }
    }

    private static List<Boolean> standing(ClusterImage image) {
        return image.members().stream().map(MemberImage::answers).toList();
    }

    public void select(Optional<String> member) {
        selected = member;
        member.ifPresent(_ -> asking.ask());
    }

    public void askAgain() {
        asking.ask();
    }

    private void ask() {
        var hosts = saved.get();
        var settings = hosts.saved();
        if (!settings.equals(askedWith)) {
            askedWith = settings;
            settings.ifPresent(observations);
            answers = HostAnswers.NONE;
            observations.accept(answers);
        }
        var statements = HostStatements.read(hosts.file());
        observations.accept(statements);
        var now = image.withObservation(statements);
        try {
            for (var member :
                    Stream.concat(selected.stream(), HostServices.witness(now).stream())
                            .distinct()
                            .toList()) {
                answers = answers.with(HostInquiry.askAll(hosts, now, List.of(member), time));
                observations.accept(answers);
            }
        } catch (CancellationException closed) {
            // The thread is interrupted, and ends.
        }
    }

    @Override
    public void close() {
        asking.close();
    }
}
