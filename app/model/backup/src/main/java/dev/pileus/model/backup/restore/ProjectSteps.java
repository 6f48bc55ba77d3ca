package dev.pileus.model.backup.restore;

import dev.pileus.api.ClusterGroup;
import dev.pileus.api.Json;
import dev.pileus.api.Profile;
import dev.pileus.api.Project;
import dev.pileus.model.backup.restore.RestoreDraft.Phase;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Right;
import dev.pileus.model.change.StepPlan.Step;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Plans the cluster groups, projects and profiles of a restore.
record ProjectSteps(TargetSurvey target, ConfigRewrite rewrite, RestoreDraft draft) {
    private static final String POOL_LIMIT = "limits.disk.pool.";

    void groups(List<ClusterGroup> groups, Map<String, String> members) {
        var image = target.image();
        for (var group : groups) {
            if (!image.members().isEmpty() && image.group(group.name()).isEmpty()) {
                var mapped =
                        group.members().stream()
                                .map(name -> members.getOrDefault(name, name))
                                .filter(name -> image.member(name).isPresent())
                                .distinct()
                                .toList();
                draft.touch(Footprint.of(Right.CREATE, new Entity.Group(group.name())));
                draft.add(
                        Phase.GROUPS,
                        new Step(
                                group.name(),
                                Phrase.of("restore.step.group"),
                                RestoreDraft.some(mapped),
                                "",
                                new DefinitionTask.Create(
                                        new ApiObject(
                                                List.of("cluster", "groups", group.name()), "", ""),
                                        new ClusterGroup(
                                                group.name(),
                                                group.description(),
                                                mapped,
                                                group.config(),
                                                List.of()))));
            }
        }
    }

    /// Returns the projects that the target will have during the imports. New ones get their limits
    /// and restrictions afterwards, since Incus may refuse imports into such projects.
    List<Project> projects(List<Project> saved) {
        var all = new ArrayList<>(target.image().definitions().projects());
        for (var project : saved) {
            var name = project.name();
            var object = ApiObject.of("projects", "", name);
            var config = config(project);
            var constraints = new TreeMap<>(config);
            constraints.keySet().removeIf(key -> !ProjectAdmission.isConstraint(key));
            var present = target.image().definitions().project(name);
            if (present.isPresent() && !target.earlier().containsKey(object)) {
                var differences =
                        ConfigDifference.of(config, present.get().config()).stream()
                                .filter(key ->
                                        !key.startsWith("features.")
                                                || project.hasOwn(key)
                                                        != present.get().hasOwn(key));
                draft.keep("restore.kept.project", name, differences.toList());
                continue;
            }
            if (present.isEmpty()) {
                config.keySet().removeAll(constraints.keySet());
                // Servers turn these on unless they are given.
                Stream.of(ProjectFeatures.PROFILES, ProjectFeatures.VOLUMES, "features.images")
                        .forEach(key -> config.putIfAbsent(key, "false"));
                var body = new Project.NewProject(name, project.description(), config);
                draft.touch(Footprint.of(Right.CREATE, new Entity.Project(name)));
                rewrite.keys().losses(name, "project", project.config()).ifPresent(draft::add);
                draft.add(
                        Phase.PROJECTS,
                        name,
                        "restore.step.project",
                        constraints.isEmpty()
                                ? new DefinitionTask.Create(object, body)
                                : new DefinitionTask.Begin(object, body, target.journal()));
                all.add(new Project(name, project.description(), config, List.of()));
            }
            if (!constraints.isEmpty()) {
                draft.add(
                        Phase.CONSTRAINTS,
                        name,
                        "restore.step.constrain",
                        new DefinitionTask.Constrain(object, constraints, target.journal()));
            }
        }
        return all;
    }

    private Map<String, String> config(Project project) {
        var config = new TreeMap<String, String>();
        rewrite.keys()
                .apply("project", project.config())
                .forEach((key, value) ->
                        config.put(
                                key.startsWith(POOL_LIMIT)
                                        ? POOL_LIMIT
                                                + rewrite.pool(key.substring(POOL_LIMIT.length()))
                                        : key,
                                switch (key) {
                                    case "restricted.networks.access",
                                            "restricted.networks.uplinks",
                                            "restricted.networks.subnets" ->
                                            rename(value, rewrite::network);
                                    case "restricted.storage-pools.access" ->
                                            rename(value, rewrite::pool);
                                    default -> value;
                                }));
        if (target.image().members().isEmpty()) {
            config.remove("restricted.cluster.groups");
        }
        return config;
    }

    /// Maps the names in a list whose entries are `NAME` or `NAME:SUBNET`.
    private static String rename(String list, UnaryOperator<String> mapping) {
        return Pattern.compile("([^,:\\s]+)([^,]*)")
                .matcher(list)
                .replaceAll(entry ->
                        Matcher.quoteReplacement(mapping.apply(entry.group(1)) + entry.group(2)));
    }

    /// Returns the profiles that the target will have.
    ///
    /// @param planned has the result of [#projects]
    List<Profile> profiles(List<Profile> saved, ClusterDefinitions planned) {
        var all = new LinkedHashMap<ApiObject, Profile>();
        planned.profiles()
                .forEach(one -> all.put(ApiObject.of("profiles", one.project(), one.name()), one));
        for (var profile : saved) {
            var home = planned.home(profile.project(), ProjectFeatures.PROFILES);
            var object = ApiObject.of("profiles", home, profile.name());
            var wanted =
                    new Profile(
                            profile.name(),
                            profile.description(),
                            rewrite.config(profile.config()),
                            rewrite.devices(profile.devices()),
                            List.of(),
                            home);
            var present = all.get(object);
            boolean isDefault = profile.name().equals("default");
            rewrite.keys()
                    .losses(object.title(), "instance", profile.config())
                    .ifPresent(draft::add);
            if (present != null
                    && !(isDefault
                            && home.equals(profile.project())
                            && isUntouched(present)
                            && !isUntouched(wanted))) {
                draft.keep(
                        "restore.kept.profile",
                        object.title(),
                        ConfigDifference.of(wanted, present).stream()
                                .filter(ConfigDifference.of(profile, present)::contains)
                                .toList());
                continue;
            }
            all.put(object, wanted);
            draft.touch(
                    Footprint.of(
                            isDefault ? Right.EDIT : Right.CREATE,
                            new Entity.Profile(home, profile.name())));
            if (isDefault) {
                draft.addProfile(
                        object,
                        wanted,
                        "restore.step.fill",
                        new DefinitionTask.Fill(
                                object,
                                Json.mapper().valueToTree(wanted.writable()),
                                target.journal()));
            } else {
                draft.addProfile(
                        object,
                        wanted,
                        "restore.step.profile",
                        new DefinitionTask.Create(
                                object,
                                new Profile.NewProfile(
                                        wanted.name(),
                                        wanted.description(),
                                        wanted.config(),
                                        wanted.devices())));
            }
        }
        return List.copyOf(all.values());
    }

    private boolean isUntouched(Profile profile) {
        var image = target.image();
        return profile.config().isEmpty()
                && profile.devices().isEmpty()
                && profile.usedBy().isEmpty()
                && image.instances().stream()
                        .noneMatch(one ->
                                one.profiles().contains(profile.name())
                                        && image.definitions()
                                                .home(one.project(), ProjectFeatures.PROFILES)
                                                .equals(profile.project()));
    }
}
