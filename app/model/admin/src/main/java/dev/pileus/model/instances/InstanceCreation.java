package dev.pileus.model.instances;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSource;
import dev.pileus.api.InstanceState.InstanceStateChange;
import dev.pileus.api.NewInstance;
import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.expected.ExpectedInstance;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.definitions.images.ImageRemotes;
import dev.pileus.model.definitions.images.OciImages;
import dev.pileus.model.forecast.StockCommand;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.instances.apart.ApartLaunch;
import dev.pileus.model.instances.files.StartLog;
import dev.pileus.model.resources.SharedConfig;
import dev.pileus.model.resources.edits.YamlDocument;
import dev.pileus.model.resources.stored.StoredObjects;
import dev.pileus.model.resources.stored.StoredValues;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/// Creates an instance from an image, from another instance or empty, and optionally starts it.
///
/// @param target a member, or `@GROUP`; empty for automatic placement
/// @param cautions the rules that the new instance breaks
public record InstanceCreation(
        String project,
        NewInstance wanted,
        String target,
        boolean starts,
        StockCommands commands,
        List<Remark> cautions)
        implements StepPlan {
    private static final Duration TIMEOUT = Duration.ofHours(6);

    /// Returns this creation with a caution for each rule that it breaks.
    InstanceCreation cautioned(ClusterImage image) {
        var broken = new ApartLaunch(image, project, wanted).cautions(target);
        return new InstanceCreation(project, wanted, target, starts, commands, broken);
    }

    /// Returns the request as YAML, omitting empty and default fields.
    public String yaml() {
        var source = new LinkedHashMap<String, Object>();
        source.put("type", wanted.source().type());
        Map.of(
                        "alias", wanted.source().alias(),
                        "fingerprint", wanted.source().fingerprint(),
                        "server", OciImages.hideLogin(wanted.source().server()),
                        "protocol", wanted.source().protocol(),
                        "source", wanted.source().source())
                .forEach((key, value) -> {
                    if (!value.isEmpty()) {
                        source.put(key, value);
                    }
                });
        var document = new LinkedHashMap<String, Object>();
        document.put("name", wanted.name());
        document.put("source", source);
        if (wanted.type().equals(Instance.VIRTUAL_MACHINE)) {
            document.put("type", wanted.type());
        }
        if (wanted.profiles() != null) {
            document.put("profiles", wanted.profiles());
        }
        if (!wanted.config().isEmpty()) {
            document.put("config", wanted.config());
        }
        if (!wanted.devices().isEmpty()) {
            document.put("devices", wanted.devices());
        }
        return YamlDocument.yaml(document);
    }

    /// Returns the equivalent `incus` or `lxc` command, with the placeholder `NAME` while the
    /// instance has no name.
    public String command() {
        var name = wanted.name().isEmpty() ? "NAME" : wanted.name();
        if (wanted.source().equals(InstanceSource.NONE)) {
            return createEmpty(name);
        }
        var original = wanted.source().source();
        if (original.isEmpty()) {
            return ImageRemotes.command(wanted.source(), commands, image -> launch(image, name));
        }
        var command =
                commands.command("copy").arguments(commands.named(original), commands.named(name));
        new TreeMap<>(wanted.config())
                .forEach((key, value) -> command.flag("-c", key + "=" + value));
        var copy = command.flag("--target", target).project(project).line();
        return starts ? copy + " && " + commands.of("start", name, project) : copy;
    }

    /// Adds volumes before the start, since `launch` can only override the devices of profiles.
    private String createEmpty(String name) {
        var lines = new ArrayList<String>();
        lines.add(
                withOptions(
                        commands.command("init").arguments(commands.named(name)).flag("--empty")));
        wanted.devices()
                .forEach((device, settings) -> {
                    if (settings.containsKey("source")) {
                        lines.add(addDevice(name, device, settings));
                    }
                });
        if (starts) {
            lines.add(commands.of("start", name, project));
        }
        return String.join(" && ", lines);
    }

    private String addDevice(String name, String device, Map<String, String> settings) {
        var command =
                commands.command("config device add")
                        .arguments(commands.named(name), device, settings.getOrDefault("type", ""));
        var options = new TreeMap<>(settings);
        options.remove("type");
        options.forEach((key, value) -> command.arguments(key + "=" + value));
        return command.project(project).line();
    }

    private String launch(String image, String name) {
        return withOptions(
                commands.command(starts ? "launch" : "init")
                        .arguments(image, commands.named(name)));
    }

    private String withOptions(StockCommand command) {
        var profiles = wanted.profiles();
        if (profiles != null) {
            profiles.forEach(profile -> command.flag("-p", profile));
            if (profiles.isEmpty()) {
                command.flag("--no-profiles");
            }
        }
        command.flag("--storage", deviceSetting("pool"))
                .flag("--network", deviceSetting("network"));
        wanted.config().forEach((key, value) -> command.flag("-c", key + "=" + value));
        if (wanted.type().equals(Instance.VIRTUAL_MACHINE)) {
            command.flag("--vm");
        }
        return command.flag("--target", target).project(project).line();
    }

    private String deviceSetting(String key) {
        return wanted.devices().values().stream()
                .filter(device -> !device.containsKey("source"))
                .map(device -> device.getOrDefault(key, ""))
                .filter(value -> !value.isEmpty())
                .findFirst()
                .orElse("");
    }

    private InstanceKey instance() {
        return new InstanceKey(project, wanted.name());
    }

    @Override
    public String key() {
        return "instances.create.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(instance().title(), starts ? 1 : 0);
    }

    @Override
    public List<Step> steps() {
        var steps = new ArrayList<Step>();
        steps.add(
                new Step(
                        instance().title(),
                        text("run"),
                        Phrase.verbatim(target),
                        command(),
                        new Create(project, wanted, target)));
        if (starts) {
            steps.add(
                    new Step(
                            instance().title(),
                            Phrase.of("instances.start.run"),
                            Phrase.verbatim(""),
                            "",
                            new Start(instance())));
        }
        return steps;
    }

    /// Reports a failed start separately, since the instance exists by then.
    @Override
    public Phrase failure(Step step) {
        return step.task() instanceof Start
                ? Phrase.of("instances.start.failed", step.subject())
                : StepPlan.super.failure(step);
    }

    private record Create(String project, NewInstance wanted, String target)
            implements Task, Expecting {
        @Override
        public void run(StepContext context) {
            var server = context.server();
            if (wanted.source().protocol().equals(OciImages.PROTOCOL)) {
                var refusal =
                        OciImages.refusal(
                                server.server().get(),
                                wanted.type().equals(Instance.VIRTUAL_MACHINE));
                if (refusal.isPresent()) {
                    throw new FailedException(refusal.get());
                }
            }
            context.finish(server.instances().create(project, complete(server), target), TIMEOUT);
        }

        /// Adds the original's own keys, devices and profiles to a copy, as the stock clients do: a
        /// server that copies from another member takes them from the request alone.
        private NewInstance complete(ServerApi server) {
            var source = wanted.source();
            if (!source.type().equals("copy") || source.source().contains("/")) {
                return wanted;
            }
            var home = source.project().isEmpty() ? project : source.project();
            var original = server.instances().get(home, source.source()).value();
            var config = new TreeMap<>(original.config());
            config.keySet()
                    .removeIf(key ->
                            key.startsWith("volatile.") && !key.equals("volatile.base_image"));
            config.putAll(wanted.config());
            var devices = new TreeMap<>(original.devices());
            devices.putAll(wanted.devices());
            return new NewInstance(
                    wanted.name(),
                    wanted.type(),
                    wanted.architecture(),
                    source,
                    config,
                    devices,
                    Objects.requireNonNullElse(wanted.profiles(), original.profiles()),
                    wanted.ephemeral(),
                    wanted.stateful(),
                    wanted.description(),
                    wanted.start());
        }

        @Override
        public List<Postcondition> postconditions() {
            var sent =
                    StoredValues.of(
                            SharedConfig.of(
                                    new ProfileUpdate(
                                            wanted.description(),
                                            wanted.config(),
                                            wanted.devices())));
            // Servers set these keys from the image, and for each new instance.
            sent.keySet().removeIf(key -> key.startsWith("volatile.") || key.startsWith("image."));
            sent.put("location", target.startsWith("@") ? "" : target);
            return List.of(
                    StoredObjects.instance(new InstanceKey(project, wanted.name()))
                            .isCreatedWith(sent));
        }
    }

    private record Start(InstanceKey instance) implements Task, Expecting {
        @Override
        public void run(StepContext context) {
            var server = context.server();
            var start = new InstanceStateChange("start", -1, false, false);
            var accepted = server.instances().change(instance.project(), instance.name(), start);
            try {
                context.finish(accepted, TIMEOUT);
            } catch (FailedException failure) {
                throw StartLog.explain(failure, server, instance);
            }
        }

        @Override
        public List<Postcondition> postconditions() {
            return List.of(ExpectedInstance.running(instance, false));
        }
    }
}
