package dev.pileus.cli.init;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Network.NewNetwork;
import dev.pileus.api.Profile;
import dev.pileus.api.Profile.NewProfile;
import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.api.Project.NewProject;
import dev.pileus.cli.base.CommandException;
import dev.pileus.cli.init.Preseed.PreseedStep;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Applies a preseed step by step, merging it into existing objects. Stops at the first failed step
/// without rolling back; the error lists the completed and the skipped steps.
final class PreseedRun {
    private final ServerApi member;
    private final Preseed preseed;

    PreseedRun(ServerApi member, Preseed preseed) {
        this.member = member;
        this.preseed = JoiningPreseed.of(preseed).map(JoiningPreseed::reduced).orElse(preseed);
    }

    void run() {
        var steps = steps();
        for (var i = 0; i < steps.size(); i++) {
            try {
                steps.get(i).action().run();
            } catch (ClientException e) {
                throw failed(steps, i, CommandException.of(e));
            } catch (CommandException e) {
                throw failed(steps, i, e);
            }
        }
    }

    private List<PreseedStep> steps() {
        var cluster = Optional.ofNullable(preseed.cluster()).filter(Preseed.ClusterSeed::enabled);
        if (!preseed.clusterGroups().isEmpty() && cluster.isEmpty() && !isClustered()) {
            throw new CommandException(
                    "cluster_groups need a cluster: add \"cluster: {enabled: true, server_name: NAME}\" to the"
                            + " preseed, or leave them out");
        }
        var steps = new ArrayList<PreseedStep>();
        if (!preseed.config().isEmpty()) {
            steps.add(
                    new PreseedStep(
                            "set the configuration", () -> member.server().set(preseed.config())));
        }
        var storage = new StorageSteps(member);
        preseed.storagePools().forEach(seed -> steps.add(storage.pool(seed)));
        // Sets up the projects after the pools, since project limits may name a pool.
        preseed.projects().forEach(seed -> steps.add(project(seed)));
        preseed.storageVolumes().forEach(seed -> steps.add(storage.volume(seed)));
        preseed.networks().forEach(seed -> steps.add(network(seed)));
        preseed.profiles().forEach(seed -> steps.add(profile(seed)));
        cluster.ifPresent(
                seed -> steps.add(new ClusterSetup(member, seed, preseed.config()).step()));
        var access = new AccessSteps(member);
        preseed.certificates().forEach(entry -> steps.add(access.certificate(entry)));
        preseed.clusterGroups().forEach(seed -> steps.add(access.group(seed)));
        return steps;
    }

    private boolean isClustered() {
        return member.server().get().environment().serverClustered();
    }

    private PreseedStep project(Preseed.ProjectSeed seed) {
        return new PreseedStep(
                "set up project " + seed.name(),
                () -> {
                    var exists =
                            member.projects().list().stream()
                                    .anyMatch(project -> project.name().equals(seed.name()));
                    if (exists) {
                        member.projects()
                                .change(
                                        seed.name(),
                                        new ConfigUpdate(seed.description(), seed.config()));
                    } else {
                        member.projects()
                                .create(
                                        new NewProject(
                                                seed.name(), seed.description(), seed.config()));
                    }
                });
    }

    private PreseedStep network(Preseed.NetworkSeed seed) {
        return new PreseedStep(
                "set up network " + seed.name() + in(seed.project()),
                () -> {
                    var exists =
                            member.networks().list(seed.project()).stream()
                                    .anyMatch(network ->
                                            network.managed()
                                                    && network.name().equals(seed.name()));
                    if (exists) {
                        member.networks()
                                .change(
                                        seed.project(),
                                        seed.name(),
                                        new ConfigUpdate(
                                                seed.description(),
                                                changes(seed.config(), present(seed))));
                    } else {
                        member.networks()
                                .create(
                                        seed.project(),
                                        new NewNetwork(
                                                seed.name(),
                                                seed.type(),
                                                seed.description(),
                                                seed.config()));
                    }
                });
    }

    private Map<String, String> present(Preseed.NetworkSeed seed) {
        return member.networks().getAt(seed.project(), target(member), seed.name()).config();
    }

    /// Returns the member's name as a `target`; empty for a server that is not clustered.
    static String target(ServerApi member) {
        var environment = member.server().get().environment();
        return environment.serverClustered() ? environment.serverName() : "";
    }

    /// Returns the preseed's config keys whose values differ from the present ones. A cluster
    /// refuses member-specific keys in a global update even if they are unchanged, as when the
    /// preseed that bootstrapped it is applied again.
    static Map<String, String> changes(Map<String, String> wanted, Map<String, String> present) {
        var changes = new TreeMap<>(wanted);
        changes.entrySet()
                .removeIf(key -> key.getValue().equals(present.getOrDefault(key.getKey(), "")));
        return changes;
    }

    private PreseedStep profile(Preseed.ProfileSeed seed) {
        return new PreseedStep(
                "set up profile " + seed.name() + in(seed.project()),
                () -> {
                    var present =
                            member.profiles().list(seed.project()).stream()
                                    .filter(profile -> profile.name().equals(seed.name()))
                                    .findFirst();
                    if (present.isPresent()) {
                        member.profiles()
                                .change(
                                        seed.project(),
                                        seed.name(),
                                        new ProfileUpdate(
                                                seed.description(),
                                                seed.config(),
                                                devices(seed, present.get())));
                    } else {
                        member.profiles()
                                .create(
                                        seed.project(),
                                        new NewProfile(
                                                seed.name(),
                                                seed.description(),
                                                seed.config(),
                                                seed.devices()));
                    }
                });
    }

    /// Returns the devices to set on an existing profile. A preseed device without a `type` is
    /// merged into the existing device of that name; one with a `type` replaces it.
    private static Map<String, Map<String, String>> devices(
            Preseed.ProfileSeed seed, Profile present) {
        var devices = new TreeMap<>(seed.devices());
        devices.replaceAll((name, keys) -> {
            if (keys.containsKey("type") || keys.isEmpty()) {
                return keys;
            }
            var merged = new TreeMap<>(present.devices().getOrDefault(name, Map.of()));
            merged.putAll(keys);
            return merged;
        });
        return devices;
    }

    static String in(String project) {
        return project.equals("default") ? "" : " in project " + project;
    }

    private static CommandException failed(
            List<PreseedStep> steps, int failed, CommandException cause) {
        var why = cause.getMessage();
        var text = new StringBuilder("cannot " + steps.get(failed).what() + ": " + why);
        tell(text, "Done before, and left as it is", steps.subList(0, failed));
        tell(text, "Not tried", steps.subList(failed + 1, steps.size()));
        return new CommandException(text.toString(), cause);
    }

    private static void tell(StringBuilder text, String title, List<PreseedStep> steps) {
        if (!steps.isEmpty()) {
            text.append(System.lineSeparator())
                    .append("  ")
                    .append(title)
                    .append(": ")
                    .append(String.join(", ", steps.stream().map(PreseedStep::what).toList()));
        }
    }
}
