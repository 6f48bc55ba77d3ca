package dev.pileus.domain.purge;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.ApiException;
import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.images.ImagesService;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.lifecycle.InstancesService;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.networks.NetworksService;
import dev.pileus.domain.peers.Message;
import dev.pileus.domain.peers.Message.Done;
import dev.pileus.domain.peers.MessageHandlers;
import dev.pileus.domain.peers.Peers;
import dev.pileus.domain.profiles.ProfilesService;
import dev.pileus.domain.projects.Projects;
import dev.pileus.domain.projects.ProjectsService;
import dev.pileus.domain.volumes.StoredVolume;
import dev.pileus.domain.volumes.Volumes;
import dev.pileus.domain.volumes.VolumesService;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Deletes a project with its instances, profiles, images, networks and volumes, but nothing that
/// it shares with the default project. After a failure the request can be repeated. Thread-safe.
public final class ProjectPurge {
    private static final Duration TIMEOUT = Duration.ofHours(1);

    private final Database database;
    private final ThisMember here;
    private final Peers peers;
    private final ProjectsService projects;
    private final Services services;

    /// The services that delete the objects of a project.
    public record Services(
            InstancesService instances,
            ProfilesService profiles,
            ImagesService images,
            NetworksService networks,
            VolumesService volumes) {}

    public ProjectPurge(
            Database database,
            ThisMember here,
            Peers peers,
            ProjectsService projects,
            Services services) {
        this.database = database;
        this.here = here;
        this.peers = peers;
        this.projects = projects;
        this.services = services;
    }

    /// Deletes the project. Its instances are killed and deleted even if they are protected.
    ///
    /// @throws ApiException 403 for the default project, 404 if it does not exist, 503 if a member
    ///   with its instances or volumes does not answer; nothing has been deleted in these cases
    public void delete(String project) {
        var holders = database.readLatest(reader -> otherHolders(reader, project));
        holders.forEach(member -> requireReady(member, project));
        holders.forEach(member -> peers.ask(member, new Delete(project, Stage.INSTANCES)));
        deleteLocally(project, Stage.INSTANCES);
        deleteProfiles(project);
        services.images().list(project).stream()
                .filter(image -> image.project().equals(project))
                .forEach(image -> services.images().delete(project, image));
        services.networks().list(project).stream()
                .filter(network -> network.managed() && network.project().equals(project))
                .forEach(network -> services.networks().delete(project, network.name()));
        holders.forEach(member -> peers.ask(member, new Delete(project, Stage.VOLUMES)));
        deleteLocally(project, Stage.VOLUMES);
        projects.delete(project);
    }

    private List<Member> otherHolders(Reader reader, String project) {
        if (Projects.known(reader, project).isDefault()) {
            throw new ApiException(403, "The 'default' project cannot be deleted");
        }
        var ids =
                Stream.concat(
                                Instances.in(reader, project).stream().map(StoredInstance::member),
                                volumes(reader, project).stream().map(StoredVolume::member))
                        .collect(Collectors.toSet());
        return MembersReader.all(reader).stream()
                .filter(member -> member.id() != here.id() && ids.contains(member.id()))
                .toList();
    }

    private void requireReady(Member member, String project) {
        try {
            peers.ask(member, new Delete(project, Stage.CHECK));
        } catch (ApiException e) {
            // Reports a 404 as a need to upgrade: a member of an earlier release does not know the
            // purge message.
            var reason = e.status() == 404 ? "must be upgraded first" : "does not answer";
            throw new ApiException(
                    503,
                    "Nothing was deleted: member \"%s\" has instances or volumes of the project and %s"
                            .formatted(member.name(), reason));
        }
    }

    /// Deletes the project's profiles and empties its default profile, whose devices may use the
    /// project's networks and volumes.
    private void deleteProfiles(String project) {
        var profiles = services.profiles();
        if (!profiles.owner(project).equals(project)) {
            return;
        }
        for (var profile : profiles.list(project)) {
            if (profile.name().equals("default")) {
                profiles.update(
                        project, profile.name(), _ -> new ProfileUpdate("", Map.of(), Map.of()));
            } else {
                profiles.delete(project, profile.name());
            }
        }
    }

    private void deleteLocally(String project, Stage stage) {
        switch (stage) {
            case CHECK -> {}
            case INSTANCES ->
                    database.readLatest(reader -> Instances.in(reader, project)).stream()
                            .filter(services.instances()::isHere)
                            .forEach(services.instances()::deleteByForce);
            case VOLUMES ->
                    database.readLatest(reader -> volumes(reader, project)).stream()
                            .filter(services.volumes()::isHere)
                            .forEach(services.volumes()::delete);
        }
    }

    private static List<StoredVolume> volumes(Reader reader, String project) {
        return Volumes.all(reader).stream()
                .filter(volume -> volume.project().equals(project))
                .toList();
    }

    /// Registers the handler for requests from other members.
    public void answer(MessageHandlers handlers) {
        handlers.on(
                Delete.class,
                (message, _) -> {
                    deleteLocally(message.project(), message.stage());
                    return new Done();
                });
    }

    /// The steps of a project purge on one member: deleting its instances or its volumes. `CHECK`
    /// deletes nothing and only verifies that the member responds and supports the request.
    enum Stage {
        CHECK,
        INSTANCES,
        VOLUMES
    }

    /// Asks a member to run one stage of a project purge on its local instances or volumes.
    @JsonTypeName("ProjectPurge.Delete")
    record Delete(String project, Stage stage) implements Message.Command {
        @Override
        public Duration timeout() {
            return stage == Stage.CHECK ? Duration.ofSeconds(30) : TIMEOUT;
        }
    }
}
