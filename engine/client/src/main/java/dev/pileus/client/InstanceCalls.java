package dev.pileus.client;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceExec;
import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.InstanceSnapshot.NewSnapshot;
import dev.pileus.api.InstanceSource;
import dev.pileus.api.InstanceState;
import dev.pileus.api.InstanceState.InstanceStateChange;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.api.Json;
import dev.pileus.api.NewInstance;
import dev.pileus.api.Operation;
import java.io.OutputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// `/1.0/instances`: containers and virtual machines. The lists cover all projects and all members;
/// those of an offline member are in them with status `Error`.
public final class InstanceCalls {
    private final Calls calls;

    InstanceCalls(Calls calls) {
        this.calls = calls;
    }

    /// Lists the instance URLs: `/1.0/instances/NAME`, with `?project=` unless that is `default`.
    public List<String> urls() {
        return list("0", ListReader.of(String.class));
    }

    /// Lists the instances without their runtime state.
    public List<Instance> list() {
        return list(UnaryOperator.identity());
    }

    /// Lists the instances without their runtime state. Lets a caller reuse the objects of an
    /// earlier list, so that two lists need not fit in memory.
    ///
    /// @param canonical gets each instance as it arrives, on another thread; returns it or an equal
    ///   one
    public List<Instance> list(UnaryOperator<Instance> canonical) {
        return once(list("1", new ListReader<>(Instance.class, canonical)));
    }

    /// Lists the instances with their runtime state. Slow for many, as each instance is queried.
    public List<Instance> listWithStates() {
        return once(list("2", ListReader.of(Instance.class)));
    }

    /// Drops a second entry of an instance. A server joins the lists of its members, and both ends
    /// of a move may name the instance; only the end that has it can report it as running.
    private static List<Instance> once(List<Instance> listed) {
        var byName = LinkedHashMap.<List<String>, Instance>newLinkedHashMap(listed.size());
        for (var one : listed) {
            byName.merge(
                    List.of(one.project(), one.name()),
                    one,
                    (first, second) -> second.isUp() && !first.isUp() ? second : first);
        }
        return byName.size() == listed.size() ? listed : List.copyOf(byName.values());
    }

    /// Lists the URLs of the backups that the server stores of an instance.
    public List<String> listBackups(String project, String name) {
        var request = ApiRequest.of("GET", "instances", name, "backups").query("project", project);
        return Children.list(
                () -> calls.send(request).listOf(String.class),
                () ->
                        embedded(project, name, "backups")
                                .map(one -> one.path("name").asString())
                                .map(one -> "/1.0/instances/%s/backups/%s".formatted(name, one))
                                .toList());
    }

    private Stream<JsonNode> embedded(String project, String name, String field) {
        var request = instance("GET", project, name).query("recursion", "1");
        return calls.send(request).as(JsonNode.class).path(field).valueStream();
    }

    public Versioned<Instance> get(String project, String name) {
        return calls.send(instance("GET", project, name)).versioned(Instance.class);
    }

    public InstanceState state(String project, String name) {
        return calls.send(state("GET", project, name)).as(InstanceState.class);
    }

    /// Makes an instance.
    ///
    /// @param target a member, or `@GROUP` to let the server choose there; empty: anywhere
    public Accepted create(String project, NewInstance instance, String target) {
        var request =
                ApiRequest.of("POST", "instances")
                        .query("project", project)
                        .query("target", target)
                        .body(instance);
        return calls.send(request).accepted();
    }

    /// Replaces the writable fields of an instance, or restores a snapshot.
    ///
    /// @param etag from the preceding read; empty to overwrite unconditionally
    public Accepted update(String project, String name, InstanceUpdate update, String etag) {
        return calls.send(instance("PUT", project, name).body(update).ifMatch(etag)).accepted();
    }

    /// Gives a stopped instance another name.
    public Accepted rename(String project, String name, String newName) {
        return calls.send(instance("POST", project, name).body(Map.of("name", newName))).accepted();
    }

    /// Lists the snapshots of an instance, the newest last.
    public List<InstanceSnapshot> snapshots(String project, String name) {
        var request = snapshots("GET", project, name).query("recursion", "1");
        return Children.list(
                () -> calls.send(request).listOf(InstanceSnapshot.class),
                () ->
                        embedded(project, name, "snapshots")
                                .map(one -> Json.mapper().treeToValue(one, InstanceSnapshot.class))
                                .toList());
    }

    /// Creates a snapshot of an instance.
    public Accepted snapshot(String project, String name, NewSnapshot snapshot) {
        return calls.send(snapshots("POST", project, name).body(snapshot)).accepted();
    }

    public Accepted deleteSnapshot(String project, String name, String snapshot) {
        return calls.send(
                        ApiRequest.of("DELETE", "instances", name, "snapshots", snapshot)
                                .query("project", project))
                .accepted();
    }

    private static ApiRequest snapshots(String method, String project, String name) {
        return ApiRequest.of(method, "instances", name, "snapshots").query("project", project);
    }

    /// Runs a command in a new pseudo-terminal, until either side disconnects.
    ///
    /// @param command must be interactive and wait for its websockets
    public TerminalSession terminal(String project, String name, InstanceExec command) {
        return TerminalSession.open(calls, exec(project, name, command));
    }

    /// Runs a command as root, without a terminal or input, and waits for it. The operation's
    /// metadata has the exit status as `return`.
    ///
    /// @param output receives standard output and standard error, from two threads
    /// @param abort asked once a second; true kills the command, and returns `StillRunning`
    public OperationCalls.OperationOutcome execute(
            String project,
            String name,
            List<String> command,
            OutputStream output,
            BooleanSupplier abort) {
        var piped = new InstanceExec(command, Map.of(), true, false, 0, 0, false, 0, 0, "");
        return PipedCommand.follow(calls, exec(project, name, piped), output, abort);
    }

    private Operation exec(String project, String name, InstanceExec command) {
        var request = ApiRequest.of("POST", "instances", name, "exec").query("project", project);
        return calls.send(request.body(command)).as(Operation.class);
    }

    /// Returns the calls for the consoles of an instance.
    public ConsoleCalls console(String project, String name) {
        return new ConsoleCalls(calls, project, name);
    }

    /// Returns the console output of an instance since its start.
    public String consoleLog(String project, String name) {
        return text(ApiRequest.of("GET", "instances", name, "console").query("project", project));
    }

    /// The names of the log files that a server keeps of an instance, e.g. `lxc.log`.
    public List<String> logs(String project, String name) {
        var request = ApiRequest.of("GET", "instances", name, "logs").query("project", project);
        return calls.send(request).listOf(String.class).stream()
                .map(url -> url.substring(url.lastIndexOf('/') + 1).replaceFirst("\\?.*", ""))
                .toList();
    }

    /// Returns the content of a log file listed by [#logs(String, String)].
    public String log(String project, String name, String file) {
        return text(
                ApiRequest.of("GET", "instances", name, "logs", file).query("project", project));
    }

    private String text(ApiRequest request) {
        return new Transfer(calls, request).text();
    }

    /// Returns the calls for the file system of an instance.
    public FileCalls files(String project, String name) {
        return new FileCalls(calls, project, name);
    }

    /// Starts, stops, restarts, freezes or unfreezes an instance.
    public Accepted change(String project, String name, InstanceStateChange change) {
        return calls.send(state("PUT", project, name).body(change)).accepted();
    }

    /// Deletes an instance that does not run, with everything in it.
    public Accepted delete(String project, String name) {
        return calls.send(instance("DELETE", project, name)).accepted();
    }

    /// Moves an instance to another member; it keeps its name.
    ///
    /// @param target a member, or `@GROUP` to let the server choose there
    /// @param live whether to use live migration, which a running instance requires
    public Accepted move(String project, String name, String target, boolean live) {
        var content = Map.of("name", name, "migration", true, "live", live);
        var request = instance("POST", project, name).query("target", target).body(content);
        return calls.send(request).accepted();
    }

    /// Moves a running container to another member: the server copies it, stops it, copies what has
    /// changed and starts it there. Needs `instance_refresh_migration`.
    public Accepted moveWithRestart(String project, String name, String target) {
        var content = Map.of("name", name, "migration", true, "refresh", true);
        var request = instance("POST", project, name).query("target", target).body(content);
        return calls.send(request).accepted();
    }

    /// Moves a stopped instance and its snapshots to another pool; needs `instance_pool_move`.
    public Accepted moveToPool(String project, String name, String pool) {
        return moveTo(project, name, "pool", pool);
    }

    /// Moves a stopped instance and its snapshots to another project; needs
    /// `instance_project_move`.
    public Accepted moveToProject(String project, String name, String target) {
        return moveTo(project, name, "project", target);
    }

    private Accepted moveTo(String project, String name, String field, String target) {
        var content = Map.of("name", name, "migration", true, "live", false, field, target);
        return calls.send(instance("POST", project, name).body(content)).accepted();
    }

    /// Replaces the root disk of a stopped instance with an image; needs `instances_rebuild`.
    public Accepted rebuild(String project, String name, InstanceSource source) {
        var request =
                ApiRequest.of("POST", "instances", name, "rebuild")
                        .query("project", project)
                        .body(Map.of("source", source));
        return calls.send(request).accepted();
    }

    private <T> List<T> list(String recursion, ListReader<T> elements) {
        Supplier<ApiRequest> request =
                () -> ApiRequest.of("GET", "instances").query("recursion", recursion);
        return AllProjects.orByProject(
                () -> calls.stream(request.get().query("all-projects", "true"), elements),
                () ->
                        new AllProjects(calls)
                                .own(project ->
                                        calls.stream(
                                                request.get().query("project", project),
                                                elements)));
    }

    private static ApiRequest instance(String method, String project, String name) {
        return ApiRequest.of(method, "instances", name).query("project", project);
    }

    private static ApiRequest state(String method, String project, String name) {
        return ApiRequest.of(method, "instances", name, "state").query("project", project);
    }
}
