package dev.pileus.domain.scriptlets;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.ClusterMember;
import dev.pileus.api.HostResources;
import dev.pileus.api.Instance;
import dev.pileus.api.MemberState;
import dev.pileus.api.Project;
import dev.pileus.database.Database;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.members.MembersService;
import dev.pileus.domain.peers.Message;
import dev.pileus.domain.peers.MessageHandlers;
import dev.pileus.domain.peers.Peers;
import dev.pileus.domain.placement.Placement;
import dev.pileus.domain.placement.Placement.PlacementCandidate;
import dev.pileus.domain.placement.Placement.PlacementNeeds;
import dev.pileus.domain.placement.Placement.PlacementTarget;
import dev.pileus.domain.placement.PlacementService;
import dev.pileus.domain.projects.Projects;
import dev.pileus.domain.resources.ResourcesService;
import dev.pileus.scriptlet.ClusterData;
import java.util.List;
import java.util.stream.Stream;

/// Provides the cluster data that a placement scriptlet queries, from this member's database
/// replica and by requests to other members. Each query is a separate short read. Thread-safe.
public final class LiveClusterData implements ClusterData {
    private final Database database;
    private final ThisMember here;
    private final MembersService members;
    private final PlacementService placement;
    private final ResourcesService host;
    private final Peers peers;

    /// Asks a member for its hardware.
    @JsonTypeName("LiveClusterData.ReadResources")
    public record ReadResources() implements Message<HostResources> {
        @Override
        public Class<HostResources> answer() {
            return HostResources.class;
        }
    }

    /// Asks a member for its load and the usage of its pools.
    @JsonTypeName("LiveClusterData.ReadState")
    public record ReadState() implements Message<MemberState> {
        @Override
        public Class<MemberState> answer() {
            return MemberState.class;
        }
    }

    public LiveClusterData(
            Database database,
            ThisMember here,
            MembersService members,
            ResourcesService host,
            Peers peers) {
        this.database = database;
        this.here = here;
        this.members = members;
        this.placement = new PlacementService(members, Instances::counts);
        this.host = host;
        this.peers = peers;
    }

    /// Registers the handlers for the hardware and load requests that scriptlets on other members
    /// send.
    public void answer(MessageHandlers handlers) {
        handlers.on(ReadResources.class, (_, _) -> host.resources());
        handlers.on(ReadState.class, (_, _) -> host.state());
    }

    @Override
    public String executingMember() {
        return here.name();
    }

    @Override
    public HostResources resources(String member) {
        return member.equals(here.name())
                ? host.resources()
                : peers.ask(members.member(member), new ReadResources());
    }

    @Override
    public MemberState state(String member) {
        return member.equals(here.name())
                ? host.state()
                : peers.ask(members.member(member), new ReadState());
    }

    @Override
    public List<Instance> instances(String project, String location) {
        return stored(project, location).map(StoredInstance::withoutState).toList();
    }

    @Override
    public int instanceCount(String project, String location, boolean pending) {
        return (int)
                stored(project, location).filter(instance -> pending || instance.whole()).count();
    }

    @Override
    public List<ClusterMember> members(String group) {
        var online = placement.online();
        var need =
                PlacementNeeds.of(
                        group.isEmpty()
                                ? new PlacementTarget.Anywhere()
                                : new PlacementTarget.InGroup(group),
                        "");
        var shown = members.list();
        return Placement.eligible(
                        database.read(reader -> placement.candidates(reader, online)), need)
                .stream()
                .map(PlacementCandidate::name)
                .flatMap(name -> shown.stream().filter(member -> member.serverName().equals(name)))
                .toList();
    }

    @Override
    public Project project(String name) {
        var stored = database.read(reader -> Projects.known(reader, name));
        return new Project(stored.name(), stored.description(), stored.config(), List.of());
    }

    private Stream<StoredInstance> stored(String project, String location) {
        var member =
                members.members().stream().filter(each -> each.name().equals(location)).findFirst();
        return database
                .read(reader ->
                        member.isPresent()
                                ? Instances.on(reader, member.get().id())
                                : Instances.all(reader))
                .stream()
                .filter(instance -> location.isEmpty() || instance.location().equals(location))
                .filter(instance -> project.isEmpty() || instance.project().equals(project));
    }
}
