package dev.pileus.model.join.cloud;

import dev.pileus.api.ClusterMember;
import dev.pileus.client.Endpoint;
import dev.pileus.cloud.ClusterFacts;
import dev.pileus.cloud.daemon.ApiDaemon;
import dev.pileus.cloud.plan.BuildStep;
import dev.pileus.cloud.plan.CloudBuild;
import dev.pileus.cloud.plan.CloudPlan;
import dev.pileus.cloud.plan.ExistingCluster;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.OwnIdentity;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.text.NaturalOrder;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.PemCertificates;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The destination of the servers in a build: a new cluster, or the connected cluster. Every method
/// but [#isNew] blocks.
public abstract sealed class CloudTarget {
    private CloudTarget() {}

    /// The result of a completed cluster build, as the console reports it.
    ///
    /// @param connection the name under which a new cluster was saved
    /// @param remarks the success message, and the warnings of the build
    public record Result(Optional<String> connection, List<Remark> remarks) {
        public Result {
            remarks = List.copyOf(remarks);
        }
    }

    /// Returns the target for building a new cluster. The cluster will trust the console's
    /// certificate, and its connection will be saved.
    ///
    /// @param self the console's name in the cluster's trust store
    public static CloudTarget newCluster(OwnIdentity own, String self, ConnectionBook book) {
        return new Fresh(own, self, book);
    }

    public static CloudTarget openCluster(ClusterConnection connection) {
        return new Connected(connection);
    }

    public final boolean isNew() {
        return this instanceof Fresh;
    }

    /// Runs the reviewed build plan. After the thread is interrupted, no further step begins.
    ///
    /// @param confirmed whether the user has agreed to erase the disks that the review lists
    /// @param listener is called on any thread, one call at a time
    /// @param consent must confirm the production mark of an existing cluster
    /// @throws PlanRunner.UnauthorizedException before any step, if a mark forbids the build
    public final CloudBuild.Outcome build(
            CloudReview review,
            boolean confirmed,
            Consent consent,
            Consumer<BuildProgress> listener)
            throws IOException {
        authorize(consent);
        var plan = review.plan();
        var erasures = confirmed ? Set.copyOf(plan.erasures()) : Set.<CloudPlan.Erasure>of();
        return new CloudBuild(plan).run(erasures, client(), new Tracker(plan, listener));
    }

    /// Saves the connection to a new cluster, with its certificate pinned. May be repeated.
    ///
    /// @param outcome of a complete build
    public final Result finish(CloudBuild.Outcome outcome) throws IOException {
        var cluster = outcome.cluster().orElseThrow();
        var success =
                new Remark(
                        Tone.OK,
                        Phrase.of(
                                isNew() ? "cloud.build.done" : "cloud.build.added",
                                cluster.members().size()));
        return new Result(
                save(cluster),
                Stream.concat(
                                Stream.of(success),
                                outcome.notices().stream().map(NoticeTexts::remark))
                        .toList());
    }

    abstract void authorize(Consent consent);

    abstract Optional<ExistingCluster> existing();

    /// Returns the client certificate to add to a new cluster's trust store; empty for an existing
    /// cluster.
    abstract Optional<CloudBuild.Client> client() throws IOException;

    abstract Optional<String> save(ClusterFacts cluster) throws IOException;

    private static final class Fresh extends CloudTarget {
        private final OwnIdentity own;
        private final String self;
        private final ConnectionBook book;

        Fresh(OwnIdentity own, String self, ConnectionBook book) {
            this.own = own;
            this.self = self;
            this.book = book;
        }

        @Override
        void authorize(Consent consent) {
            // A new cluster has no connection yet, and so no marks.
        }

        @Override
        Optional<ExistingCluster> existing() {
            return Optional.empty();
        }

        @Override
        Optional<CloudBuild.Client> client() throws IOException {
            return Optional.of(
                    new CloudBuild.Client(
                            self, PemCertificates.text(List.of(own.get().certificate()))));
        }

        /// Saves the new cluster's connection under the name of its first member, with a number
        /// appended if another connection has that name. Reuses a saved connection that has the
        /// same pinned certificate and the console's own identity.
        @Override
        Optional<String> save(ClusterFacts cluster) throws IOException {
            var pin = Optional.of(new Fingerprint(cluster.fingerprint()));
            book.reload();
            var known =
                    book.connections().stream()
                            .filter(saved ->
                                    saved.pin().equals(pin)
                                            && saved.identity() instanceof IdentityChoice.Own)
                            .findFirst();
            if (known.isPresent()) {
                return known.map(SavedConnection::name);
            }
            var members =
                    cluster.members().stream()
                            .sorted(
                                    Comparator.comparing(
                                            ClusterMember::serverName, NaturalOrder.IGNORING_CASE))
                            .toList();
            var first = members.getFirst().serverName();
            var name =
                    Stream.concat(
                                    Stream.of(first),
                                    IntStream.iterate(2, number -> number + 1)
                                            .mapToObj(number -> first + "-" + number))
                            .filter(one -> book.named(one).isEmpty())
                            .findFirst()
                            .orElseThrow();
            var endpoints = members.stream().map(member -> Endpoint.parse(member.url())).toList();
            book.save(new SavedConnection(name, endpoints, pin, new IdentityChoice.Own(), ""));
            return Optional.of(name);
        }
    }

    private static final class Connected extends CloudTarget {
        private final ClusterConnection connection;

        Connected(ClusterConnection connection) {
            this.connection = connection;
        }

        @Override
        Optional<ExistingCluster> existing() {
            return Optional.of(
                    new ExistingCluster(
                            new ApiDaemon(connection.api()), connection.cephServices()));
        }

        @Override
        void authorize(Consent consent) {
            PlanRunner.of(connection).authorize(consent);
        }

        @Override
        Optional<CloudBuild.Client> client() {
            return Optional.empty();
        }

        @Override
        Optional<String> save(ClusterFacts cluster) {
            return Optional.empty();
        }
    }

    private static final class Tracker implements CloudBuild.Progress {
        private final Thread builder = Thread.currentThread();
        private final Consumer<BuildProgress> listener;
        private BuildProgress progress;

        Tracker(CloudPlan plan, Consumer<BuildProgress> listener) {
            this.listener = listener;
            progress = BuildProgress.of(plan);
        }

        @Override
        public synchronized void changed(BuildStep step, CloudBuild.State state) {
            progress = progress.with(step, state);
            listener.accept(progress);
        }

        @Override
        public boolean isStopped() {
            return builder.isInterrupted();
        }
    }
}
