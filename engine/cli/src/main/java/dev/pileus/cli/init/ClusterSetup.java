package dev.pileus.cli.init;

import dev.pileus.api.InvalidTokenException;
import dev.pileus.api.JoinToken;
import dev.pileus.api.Operation;
import dev.pileus.base.LimitedInput;
import dev.pileus.cli.base.CommandException;
import dev.pileus.cli.init.Preseed.PreseedStep;
import dev.pileus.client.Accepted;
import dev.pileus.client.ClientException;
import dev.pileus.client.ClusterCalls.ClusterJoin;
import dev.pileus.client.Endpoint;
import dev.pileus.client.FirstContact;
import dev.pileus.client.OperationCalls.OperationOutcome;
import dev.pileus.client.ProxySettings;
import dev.pileus.client.ServerApi;
import dev.pileus.client.Timeouts;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.PemCertificates;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Bootstraps a new cluster on a member, or joins the member to an existing one.
final class ClusterSetup {
    private static final Duration TIMEOUT = Duration.ofMinutes(15);
    private static final String LISTEN_KEY = "core.https_address";

    private final ServerApi member;
    private final Preseed.ClusterSeed seed;
    private final Map<String, String> config;

    /// Creates the set-up for the `cluster` section of a preseed.
    ///
    /// @param config the server configuration from the same preseed
    ClusterSetup(ServerApi member, Preseed.ClusterSeed seed, Map<String, String> config) {
        this.member = member;
        this.seed = seed;
        this.config = config;
    }

    PreseedStep step() {
        if (!seed.joins()) {
            return new PreseedStep("begin a cluster as " + seed.serverName(), this::bootstrap);
        }
        return seed.clusterToken().isEmpty()
                ? new PreseedStep(
                        "join the cluster at " + seed.clusterAddress(), this::joinByPassword)
                : new PreseedStep("join the cluster", this::joinByToken);
    }

    private void bootstrap() {
        if (!isMember(seed.serverName())) {
            await(member.cluster().bootstrap(seed.serverName()));
        }
    }

    /// Returns whether the server is clustered under this name, as after an earlier run of the
    /// preseed.
    private boolean isMember(String name) {
        var environment = member.server().get().environment();
        return environment.serverClustered() && environment.serverName().equals(name);
    }

    private void joinByToken() {
        var token = token(seed.clusterToken());
        var name = seed.serverName().isEmpty() ? token.serverName() : seed.serverName();
        if (!name.equals(token.serverName())) {
            throw new CommandException(
                    "the token is for a member called %s, not %s"
                            .formatted(token.serverName(), name));
        }
        if (isMember(name)
                && member.server()
                        .get()
                        .environment()
                        .certificateFingerprint()
                        .equals(token.fingerprint())) {
            return;
        }
        var target = TargetMember.of(token);
        await(
                member.cluster()
                        .join(
                                new ClusterJoin(
                                        name,
                                        serverAddress(),
                                        target.address(),
                                        target.certificate(),
                                        encoded(seed.clusterToken()),
                                        seed.memberConfig())));
    }

    /// Joins with the cluster's trust password, or without one if this server is already trusted.
    private void joinByPassword() {
        await(
                member.cluster()
                        .joinWithPassword(
                                new ClusterJoin(
                                        seed.serverName(),
                                        serverAddress(),
                                        seed.clusterAddress(),
                                        certificate(),
                                        seed.clusterPassword(),
                                        seed.memberConfig())));
    }

    private String serverAddress() {
        return seed.serverAddress().isEmpty()
                ? config.getOrDefault(LISTEN_KEY, "")
                : seed.serverAddress();
    }

    private String certificate() {
        if (seed.clusterCertificatePath().isEmpty()) {
            return seed.clusterCertificate();
        }
        try {
            return LimitedInput.smallText(Path.of(seed.clusterCertificatePath()));
        } catch (IOException e) {
            throw new CommandException(
                    "the certificate cannot be read: " + seed.clusterCertificatePath(), e);
        }
    }

    static JoinToken token(String text) {
        try {
            return JoinToken.decode(text);
        } catch (InvalidTokenException e) {
            throw new CommandException("Invalid join token: " + e.getMessage(), e);
        }
    }

    private static String encoded(String pasted) {
        try {
            return JoinToken.extract(pasted);
        } catch (InvalidTokenException e) {
            throw new CommandException("Invalid join token: " + e.getMessage(), e);
        }
    }

    private void await(Accepted accepted) {
        if (accepted instanceof Accepted.Running(Operation operation)) {
            switch (member.operations().await(operation, TIMEOUT)) {
                case OperationOutcome.Succeeded done -> {}
                case OperationOutcome.Failed(Operation ended, String error) ->
                        throw new CommandException(error);
                case OperationOutcome.StillRunning running ->
                        throw new CommandException(
                                "it still goes on after " + TIMEOUT.toMinutes() + " minutes");
                // The daemon may lose the bootstrap or join operation when it rebinds its
                // listeners, so this judges success by whether the server is clustered.
                case OperationOutcome.Forgotten forgotten -> {
                    if (!member.cluster().get().enabled()) {
                        throw new CommandException("the server does not say why; see its log");
                    }
                }
            }
        }
    }

    /// A verified member of the cluster to join: its certificate matches the token's fingerprint.
    ///
    /// @param certificate the certificate that it presents, in PEM format
    record TargetMember(String address, String certificate) {
        /// Contacts the members that a join token names, in order, and returns the first that
        /// answers.
        ///
        /// @throws CommandException if none answers, or one presents a certificate that does not
        ///   match the token
        static TargetMember of(JoinToken token) {
            var problems = new ArrayList<String>();
            for (var address : token.addresses()) {
                try {
                    var presented =
                            FirstContact.presentedBy(
                                    Endpoint.parse(address), Timeouts.DEFAULT, ProxySettings.NONE);
                    if (!Fingerprint.of(presented).equals(Fingerprint.parse(token.fingerprint()))) {
                        throw new CommandException(
                                "Certificate fingerprint mismatch between join token and cluster member \"%s\""
                                        .formatted(address));
                    }
                    return new TargetMember(address, PemCertificates.text(List.of(presented)));
                } catch (ClientException | IllegalArgumentException e) {
                    problems.add(String.valueOf(e.getMessage()));
                }
            }
            throw new CommandException(
                    "none of the members in the token answers: " + String.join("; ", problems));
        }
    }
}
