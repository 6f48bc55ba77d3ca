package dev.pileus.model.instances.forms;

import dev.pileus.api.Instance;
import dev.pileus.api.StatusCode;
import dev.pileus.api.Warning;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// When a changed key takes effect. [#AT_ONCE] needs the server's word, or is one of the few keys
/// for which tests observe it on servers that say nothing.
public enum KeyEffect {
    AT_ONCE,
    HOTPLUG,
    RESTART,
    STOPPED_ONLY,
    NEXT_START,
    MEMBER_START,
    MEMBER_STOP,
    EVACUATION,
    SNAPSHOT,
    CLOUD_INIT,
    LATER_REQUESTS,
    EMPTY_PROJECT,
    LEASE,
    NEW_VOLUMES,
    TRANSFER,
    CREATION,
    NEVER,
    NO_CONTROLLER,
    UNSTATED;

    /// Matches the keys that servers let change while a virtual machine runs.
    private static final Pattern LIVE_IN_MACHINES =
            Pattern.compile(
                    "(boot|cloud-init|environment|image|snapshots|user|volatile)\\..*|cluster\\.evacuate"
                            + "|limits\\.(cpu|memory|memory\\.oom_priority)|security\\.(agent\\.metrics|csm"
                            + "|secureboot|guestapi|devlxd.*|protection\\..*)");

    /// The keys that are read on an occasion, for which `liveupdate` is absent or misleading.
    private static final List<Rule> RULES =
            List.of(
                    new Rule("instance boot\\.autostart.*", MEMBER_START),
                    new Rule("instance boot\\.(host_shutdown|stop).*", MEMBER_STOP),
                    new Rule("instance cluster\\.evacuate", EVACUATION),
                    new Rule("instance snapshots\\..*", SNAPSHOT),
                    new Rule(
                            "instance (cloud-init\\..*|user\\.(\\w+-data|network-config))",
                            CLOUD_INIT),
                    new Rule("instance security\\.protection\\..*", LATER_REQUESTS),
                    new Rule("project (limits|restricted).*", LATER_REQUESTS),
                    new Rule("project features\\..*", EMPTY_PROJECT),
                    new Rule("network (ipv[46]\\.dhcp.*|dns\\.(domain|search))", LEASE),
                    new Rule("storage volume\\..*", NEW_VOLUMES),
                    new Rule("storage rsync\\..*", TRANSFER),
                    new Rule("storage source.*", CREATION));

    private record Rule(String scopeAndKey, KeyEffect effect) {}

    /// Returns the effect of a key.
    ///
    /// @param instances those that get the key; the least favourable one counts
    static KeyEffect of(
            FormTarget.Scope scope, FormKey key, List<Instance> instances, List<Warning> warnings) {
        if (lacksController(key.name(), instances, warnings)) {
            return NO_CONTROLLER;
        }
        if (key.summary().startsWith("No effect")) {
            return NEVER;
        }
        return RULES.stream()
                .filter(rule -> (scope.id() + " " + key.name()).matches(rule.scopeAndKey()))
                .map(Rule::effect)
                .findFirst()
                .orElseGet(() ->
                        scope == FormTarget.Scope.INSTANCE
                                ? onInstances(key, instances)
                                : UNSTATED);
    }

    /// Returns whether a container's member has warned that it lacks the control group for a limit.
    /// Servers then store the limit and ignore it, as Incus 7 does on hosts with cgroup v1.
    private static boolean lacksController(
            String key, List<Instance> instances, List<Warning> warnings) {
        var controller =
                switch (key) {
                    // Incus files a missing cpuset controller under the CPU controller.
                    case "limits.cpu", "limits.cpu.nodes" -> "CPU(set)? controller";
                    case "limits.cpu.allowance", "limits.cpu.priority" -> "CPU controller";
                    case "limits.memory",
                            "limits.memory.enforce",
                            "limits.memory.swap",
                            "limits.memory.swap.priority" ->
                            "memory controller";
                    case "limits.processes" -> "pids controller";
                    case "limits.disk.priority" -> "blkio";
                    default -> key.startsWith("limits.hugepages.") ? "hugetlb controller" : "";
                };
        if (controller.isEmpty()) {
            return false;
        }
        var members =
                warnings.stream()
                        .filter(one ->
                                !one.status().equals("resolved")
                                        && one.type().matches(".*CGroup " + controller + ".*"))
                        .map(Warning::location)
                        .collect(Collectors.toSet());
        return instances.stream()
                .anyMatch(one ->
                        !one.isVirtualMachine()
                                && (members.contains(one.location()) || members.contains("")));
    }

    private static KeyEffect onInstances(FormKey key, List<Instance> instances) {
        var name = key.name();
        if (instances.stream().allMatch(one -> one.statusCode() == StatusCode.STOPPED)) {
            return NEXT_START;
        }
        boolean sizes = name.matches("limits\\.(cpu|memory)");
        if (key.reach().includes(Instance.VIRTUAL_MACHINE)
                && (sizes || needsStoppedMachine(name))
                && instances.stream()
                        .anyMatch(one ->
                                one.isVirtualMachine() && one.statusCode() != StatusCode.STOPPED)) {
            return sizes ? HOTPLUG : STOPPED_ONLY;
        }
        var live = key.reach().liveUpdate();
        // A running init keeps its environment, mounts and ID map, whatever the metadata says.
        if (live.equals("no")
                || name.matches("environment\\..*|security\\.(nesting|privileged|idmap\\..*)")) {
            return RESTART;
        }
        return live.startsWith("yes") || name.matches("limits\\.(memory|processes)")
                ? AT_ONCE
                : UNSTATED;
    }

    /// Returns whether servers refuse to change a key of a running virtual machine.
    public static boolean needsStoppedMachine(String key) {
        return !LIVE_IN_MACHINES.matcher(key).matches();
    }

    /// Returns whether saving alone will not have the effect that the user expects.
    public boolean needsAttention() {
        return this == RESTART || this == STOPPED_ONLY || this == NEVER || this == NO_CONTROLLER;
    }

    public Phrase text() {
        return Phrase.of("forms.effect." + name().toLowerCase(Locale.ROOT).replace('_', '-'));
    }
}
