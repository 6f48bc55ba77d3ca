package dev.pileus.scriptlet;

import dev.pileus.api.ApiException;
import dev.pileus.api.ClusterMember;
import dev.pileus.api.Project;
import dev.pileus.scriptlet.PlacementScriptlet.Choice;
import dev.pileus.scriptlet.PlacementScriptlet.LogLine;
import dev.pileus.starlark.source.StarlarkException;
import dev.pileus.starlark.value.BoundArguments;
import dev.pileus.starlark.value.BuiltinCall;
import dev.pileus.starlark.value.BuiltinFunction;
import dev.pileus.starlark.value.NoneValue;
import dev.pileus.starlark.value.RunBudget;
import dev.pileus.starlark.value.Value;
import dev.pileus.starlark.value.ValuePrinter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The built-in functions of one placement scriptlet run, and the member that the run has chosen
/// with `set_target`.
final class PlacementBuiltins {
    private static final int MOST_LOG_LINES = 1000;

    private static final Map<String, BiFunction<PlacementBuiltins, BuiltinCall, Value>> FUNCTIONS =
            Map.ofEntries(
                    Map.entry("log_info", (run, call) -> run.log(LogLine.Level.INFO, call)),
                    Map.entry("log_warn", (run, call) -> run.log(LogLine.Level.WARN, call)),
                    Map.entry("log_error", (run, call) -> run.log(LogLine.Level.ERROR, call)),
                    Map.entry("set_target", PlacementBuiltins::setTarget),
                    Map.entry("get_cluster_member_resources", PlacementBuiltins::memberResources),
                    Map.entry("get_cluster_member_state", PlacementBuiltins::memberState),
                    Map.entry("get_instance_resources", (run, _) -> run.instanceResources()),
                    Map.entry("get_instances", PlacementBuiltins::instances),
                    Map.entry("get_instances_count", PlacementBuiltins::instanceCount),
                    Map.entry("get_cluster_members", PlacementBuiltins::members),
                    Map.entry("get_project", PlacementBuiltins::project));

    static final Set<String> NAMES = FUNCTIONS.keySet();

    private final PlacementRequest request;
    private final List<String> candidates;
    private final ClusterData cluster;
    private final Consumer<LogLine> log;
    private final ValueSource source;
    private @Nullable Choice choice;
    private int logLines;

    PlacementBuiltins(
            PlacementRequest request,
            List<ClusterMember> candidates,
            ClusterData cluster,
            Consumer<LogLine> log,
            ValueSource source) {
        this.request = request;
        this.candidates = candidates.stream().map(ClusterMember::serverName).toList();
        this.cluster = cluster;
        this.log = log;
        this.source = source;
    }

    Map<String, Value> values() {
        var values = new HashMap<String, Value>();
        FUNCTIONS.forEach((name, body) ->
                values.put(name, new BuiltinFunction(name, call -> body.apply(this, call))));
        return values;
    }

    Optional<Choice> choice() {
        return Optional.ofNullable(choice);
    }

    private Value log(LogLine.Level level, BuiltinCall call) {
        var out = new ValuePrinter();
        call.arguments().positional().forEach(out::str);
        var text = ScriptletException.shorten(out.toValue().text());
        if (++logLines <= MOST_LOG_LINES) {
            log.accept(new LogLine(level, text, call.arguments().position()));
        }
        return NoneValue.NONE;
    }

    /// Implements `set_target`. A name that is not a candidate member is an error, but is ignored
    /// after an earlier valid call, as in Incus.
    private Value setTarget(BuiltinCall call) {
        var name = memberName(call);
        if (candidates.contains(name)) {
            choice = new Choice(name, call.arguments().position());
        } else if (choice == null) {
            throw invalidMember(name);
        }
        return NoneValue.NONE;
    }

    private Value memberResources(BuiltinCall call) {
        var member = inspectable(call);
        return ask("Resources", () -> cluster.resources(member));
    }

    private Value memberState(BuiltinCall call) {
        var member = inspectable(call);
        return ask("ClusterMemberState", () -> cluster.state(member));
    }

    private Value instanceResources() {
        return ask("InstanceResources", () -> InstanceDemand.of(request));
    }

    private Value instances(BuiltinCall call) {
        var arguments = call.bind(0, "project", "location");
        return ask(
                "[]Instance",
                () -> cluster.instances(optional(arguments, 0), optional(arguments, 1)));
    }

    private Value instanceCount(BuiltinCall call) {
        var arguments = call.bind(0, "project", "location", "pending");
        return ask(
                "int",
                () ->
                        cluster.instanceCount(
                                optional(arguments, 0),
                                optional(arguments, 1),
                                arguments.isSet(2) && arguments.flag(2)));
    }

    private Value members(BuiltinCall call) {
        var group = optional(call.bind(0, "group"), 0);
        return ask("[]ClusterMember", () -> cluster.members(group));
    }

    /// Implements `get_project`. Leaves the project's `used_by` empty, as Incus does.
    private Value project(BuiltinCall call) {
        var name = optional(call.bind(0, "name"), 0);
        return ask(
                "Project",
                () -> {
                    var project = cluster.project(name);
                    return new Project(
                            project.name(), project.description(), project.config(), List.of());
                });
    }

    private Value ask(String type, Supplier<Object> question) {
        RunBudget.step(source.stepsPerQuestion());
        try {
            return source.of(type, question.get());
        } catch (ApiException e) {
            throw StarlarkException.failure(e.text());
        }
    }

    private String inspectable(BuiltinCall call) {
        var name = memberName(call);
        if (!candidates.contains(name) && !name.equals(cluster.executingMember())) {
            throw invalidMember(name);
        }
        return name;
    }

    private static String memberName(BuiltinCall call) {
        return call.bind(1, "member_name").string(0).text();
    }

    /// Returns a string argument, or the empty string if it is omitted or `None`.
    private static String optional(BoundArguments arguments, int index) {
        return arguments.isSet(index) ? arguments.string(index).text() : "";
    }

    private static StarlarkException invalidMember(String name) {
        return StarlarkException.failure("Invalid member name: " + name);
    }
}
