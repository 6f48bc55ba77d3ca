package dev.pileus.model.settings.placement;

import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// An example placement scriptlet that users can take as a template.
public enum ScriptletExample {
    /// Keeps instances with the same `user.pileus.apart` on different members, then in different
    /// failure domains. Never fails, since that would abort an evacuation.
    APART(
            """
            KEY = "user.pileus.apart"

            def instance_placement(request, candidate_members):
                rule = request.config.get(KEY)
                if not rule or not candidate_members:
                    return

                on_member = {}
                in_domain = {}
                for member in candidate_members:
                    there = get_instances(project = request.project, location = member.server_name)
                    replicas = len([i for i in there if i.expanded_config.get(KEY) == rule])
                    on_member[member.server_name] = replicas
                    in_domain[member.failure_domain] = in_domain.get(member.failure_domain, 0) + replicas

                def cost(member):
                    return (on_member[member.server_name], in_domain[member.failure_domain])

                set_target(min(candidate_members, key = cost).server_name)
            """),

    /// Places an instance in the failure domain with the fewest instances of its project.
    DOMAINS(
            """
            def instance_placement(request, candidate_members):
                counts = {}
                for member in candidate_members:
                    here = get_instances_count(request.project, member.server_name)
                    counts[member.failure_domain] = counts.get(member.failure_domain, 0) + here

                if candidate_members:
                    best = min(candidate_members, key = lambda member: counts[member.failure_domain])
                    set_target(best.server_name)
            """),

    /// Places an instance on the member with the most free memory.
    MEMORY(
            """
            def free(member):
                memory = get_cluster_member_resources(member.server_name).memory
                return memory.total - memory.used

            def instance_placement(request, candidate_members):
                if candidate_members:
                    set_target(max(candidate_members, key = free).server_name)
            """),

    /// Places an instance on the first candidate member that its `user.members` key names.
    PREFERRED(
            """
            def instance_placement(request, candidate_members):
                offered = [member.server_name for member in candidate_members]
                for name in request.config.get("user.members", "").split(","):
                    if name.strip() in offered:
                        set_target(name.strip())
                        return
                log_info(request.name, " has no preferred member among ", offered)
            """);

    private final String source;

    ScriptletExample(String source) {
        this.source = source;
    }

    /// Returns the examples that call only scriptlet functions that the server provides.
    public static List<ScriptletExample> offeredBy(Capabilities server) {
        return Stream.of(values())
                .filter(example ->
                        server.placement().missingScriptletFunctions().stream()
                                .noneMatch(function -> example.source.contains(function + "(")))
                .toList();
    }

    public String source() {
        return source;
    }

    public Phrase title() {
        return Phrase.of("placement.example." + name().toLowerCase(Locale.ROOT));
    }
}
