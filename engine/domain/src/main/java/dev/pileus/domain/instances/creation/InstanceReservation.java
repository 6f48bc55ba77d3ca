package dev.pileus.domain.instances.creation;

import dev.pileus.api.ApiException;
import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSource;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.api.NewInstance;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Decision;
import dev.pileus.database.Reader;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.instances.Expansion;
import dev.pileus.domain.instances.ImageTemplates;
import dev.pileus.domain.instances.InstanceStatements;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.Restrictions;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.creation.CreationService.PlacedInstance;
import dev.pileus.domain.instances.creation.InstanceDraftFactory.InstanceDraft;
import dev.pileus.domain.instances.rules.BridgedNics;
import dev.pileus.domain.instances.rules.DeviceChecks;
import dev.pileus.domain.instances.rules.InstanceRules;
import dev.pileus.domain.instances.rules.NicNames;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.operations.Progress;
import dev.pileus.domain.placement.Placement.PlacementCandidate;
import dev.pileus.domain.placement.Placement.PlacementNeeds;
import dev.pileus.domain.placement.Placement.PlacementTarget;
import dev.pileus.domain.placement.PlacementService;
import dev.pileus.domain.projects.ProjectRoom;
import dev.pileus.domain.projects.Projects;
import dev.pileus.domain.projects.StoredProject;
import dev.pileus.domain.storage.SharedPools;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// The first step of creating an instance: validates it, chooses its member, and stores it as
/// incomplete. Thread-safe.
public final class InstanceReservation {
    private final Database database;
    private final ThisMember here;
    private final PlacementService placement;
    private final InstanceDraftFactory drafts;
    private final ImageSource images;
    private final DeviceChecks checks;
    private final InstanceVolumes volumes;
    private final InstantSource time;

    public InstanceReservation(
            Database database,
            ThisMember here,
            PlacementService placement,
            InstanceDraftFactory drafts,
            ImageSource images,
            DeviceChecks checks,
            InstanceVolumes volumes,
            InstantSource time) {
        this.database = database;
        this.here = here;
        this.placement = placement;
        this.drafts = drafts;
        this.images = images;
        this.checks = checks;
        this.volumes = volumes;
        this.time = time;
    }

    /// Returns the requested name, or a generated one if the request has none.
    String name(NewInstance wanted) {
        return drafts.name(wanted);
    }

    /// Downloads a remote image for an architecture that an eligible member runs.
    ///
    /// @return the source that names the local image
    InstanceSource fetchImage(
            String project, InstanceSource remote, String target, Progress progress)
            throws InterruptedException {
        var online = placement.online();
        var ranked = database.read(reader -> architectures(reader, online, project, target));
        return images.fetch(project, remote, ranked, progress);
    }

    /// The result of placing a new instance: its name, and the member that it is transferred to
    /// after the build, which is empty if it stays on the member that builds it.
    private record Choice(String name, String destination) {}

    /// Validates a new instance, chooses its member and stores it as incomplete.
    ///
    /// @param asked the request as the client sent it, before a remote image source was replaced by
    ///   the downloaded local image
    PlacedInstance place(String project, NewInstance asked, NewInstance wanted, String target) {
        return place(project, asked, wanted, target, false);
    }

    /// Validates a new instance, chooses its member, consulting the placement scriptlet if there is
    /// one, and stores it as incomplete.
    ///
    /// @param filesHere whether this member has the instance's files, and so builds it
    PlacedInstance place(
            String project,
            NewInstance asked,
            NewInstance wanted,
            String target,
            boolean filesHere) {
        if (!target.isEmpty() && !here.isClustered()) {
            throw new ApiException(400, "Target only allowed when clustered");
        }
        if (!placement.hasScriptlet() || !here.isClustered()) {
            return store(project, wanted, target, PlacementTarget.of(target), filesHere);
        }
        var online = placement.online();
        var question =
                database.readLatest(
                        reader -> question(reader, online, project, asked, wanted, target));
        var chosen = placement.consult(question.request(), question.candidates());
        return store(
                project,
                wanted.with(question.request().instance().name(), wanted.source()),
                target,
                PlacementTarget.of(chosen.map(PlacementCandidate::name).orElse(target)),
                filesHere);
    }

    private ScriptedCreation question(
            Reader reader,
            Set<Long> online,
            String project,
            NewInstance asked,
            NewInstance wanted,
            String target) {
        var owner = Projects.known(reader, project);
        var draft = draft(reader, online, owner, wanted, target);
        var expansion =
                InstanceRules.forNew(reader, checks, owner, draft.name(), draft.own()).expansion();
        var wish = PlacementTarget.of(target);
        var need =
                new PlacementNeeds(
                        wish,
                        draft.own().architecture(),
                        PlacementService.allowedGroups(owner),
                        wish instanceof PlacementTarget.OnMember
                                ? Set.of()
                                : DeviceChecks.membersWithout(
                                        reader, project, expansion.devices()));
        return new ScriptedCreation(
                ScriptedCreation.request(
                        project, asked, draft, expansion.config(), expansion.devices()),
                placement.offer(reader, online, need));
    }

    /// Validates a new instance, chooses a member that matches `wish`, and inserts the instance's
    /// row as incomplete.
    ///
    /// @param wish the requested target, or the member that the placement scriptlet chose
    private PlacedInstance store(
            String project,
            NewInstance wanted,
            String target,
            PlacementTarget wish,
            boolean filesHere) {
        var online = placement.online();
        var placed =
                database.decide(reader -> {
                    var owner = Projects.known(reader, project);
                    var draft = draft(reader, online, owner, wanted, target);
                    requireFree(reader, project, draft.name());
                    ProjectRoom.require(reader, project);
                    var checked =
                            InstanceRules.forNew(reader, checks, owner, draft.name(), draft.own());
                    var expansion = checked.expansion();
                    var without = DeviceChecks.membersWithout(reader, project, expansion.devices());
                    if (!without.isEmpty() && without.containsAll(online)) {
                        throw new ApiException(
                                400, "No online member has all storage volumes of the instance");
                    }
                    var wished =
                            filesHere
                                    ? preferHere(reader, online, owner, draft, wish, without)
                                    : wish;
                    var home = chooseMember(reader, online, owner, draft, wished, without);
                    requireVolumes(home, without);
                    BridgedNics.checkNew(
                            reader, project, home.id(), expansion, draft.copied().isPresent());
                    var pool = InstanceVolumes.rootPool(expansion.devices());
                    requirePool(reader, pool, home);
                    if (SharedPools.isShared(reader, pool)) {
                        volumes.of(pool, StoredInstance.handle(project, draft.name()))
                                .requireFree();
                    }
                    // Chooses the member that builds the instance: the one that has the files of a
                    // copy or import, or else the member it is placed on.
                    var maker =
                            draft.copied()
                                    .map(StoredInstance::member)
                                    .orElse(filesHere ? here.id() : home.id());
                    if (!MembersReader.isAtWork(reader, maker)) {
                        throw new ApiException(
                                403,
                                "The cluster member that has the files of the copy or import is evacuated: restore it first");
                    }
                    return new Decision<>(
                            Batch.builder()
                                    .add(owner.claimRoom())
                                    .add(
                                            DeviceChecks.claimVolumes(
                                                    reader,
                                                    owner.name(),
                                                    home.id(),
                                                    Map.of(),
                                                    expansion.devices()))
                                    .add(
                                            InstanceStatements.insert(
                                                    maker,
                                                    owner.id(),
                                                    draft.name(),
                                                    finished(
                                                            draft,
                                                            expansion,
                                                            PlacementTarget.of(target)),
                                                    checked.profiles(),
                                                    time.instant()))
                                    .build(),
                            new Choice(draft.name(), maker == home.id() ? "" : home.name()));
                });
        return new PlacedInstance(
                database.read(reader -> Instances.known(reader, project, placed.name)),
                placed.destination);
    }

    /// Resolves a creation request into an instance draft, after checking that the project allows
    /// member targeting if a target is given.
    private InstanceDraft draft(
            Reader reader,
            Set<Long> online,
            StoredProject project,
            NewInstance wanted,
            String target) {
        if (!target.isEmpty()) {
            Restrictions.of(project).checkTarget();
        }
        return drafts.of(
                reader,
                project.name(),
                wanted,
                () -> architectures(reader, online, project.name(), target));
    }

    private List<String> architectures(
            Reader reader, Set<Long> online, String project, String target) {
        return ArchitectureChoice.rank(
                placement.candidates(reader, online),
                PlacementTarget.of(target),
                PlacementService.allowedGroups(Projects.known(reader, project)),
                images.defaultArchitecture(reader, project));
    }

    static void requireFree(Reader reader, String project, String name) {
        if (Instances.find(reader, project, name).isPresent()) {
            throw new ApiException(409, "Instance \"%s\" already exists".formatted(name));
        }
    }

    /// Chooses the member. Without a target, a copy stays on its source's member, which is
    /// cheapest.
    private PlacementCandidate chooseMember(
            Reader reader,
            Set<Long> online,
            StoredProject project,
            InstanceDraft draft,
            PlacementTarget wish,
            Set<Long> without) {
        var need =
                new PlacementNeeds(
                        draft.copied().isPresent()
                                        && wish instanceof PlacementTarget.Anywhere
                                        && here.isClustered()
                                ? new PlacementTarget.OnMember(draft.copied().get().location())
                                : wish,
                        draft.own().architecture(),
                        PlacementService.allowedGroups(project),
                        wish instanceof PlacementTarget.OnMember ? Set.of() : without);
        return placement.choose(reader, online, need);
    }

    /// Returns the local member as the placement target if none was requested and it is eligible
    /// for the instance; otherwise returns the requested target.
    private PlacementTarget preferHere(
            Reader reader,
            Set<Long> online,
            StoredProject project,
            InstanceDraft draft,
            PlacementTarget wish,
            Set<Long> without) {
        if (!(wish instanceof PlacementTarget.Anywhere)
                || !here.isClustered()
                || without.contains(here.id())) {
            return wish;
        }
        var local = new PlacementTarget.OnMember(here.name());
        try {
            var _ = chooseMember(reader, online, project, draft, local, without);
            return local;
        } catch (ApiException ineligible) {
            return wish;
        }
    }

    private static void requireVolumes(PlacementCandidate home, Set<Long> without) {
        if (without.contains(home.id())) {
            throw new ApiException(
                    400,
                    "Member \"%s\" does not have all storage volumes of the instance"
                            .formatted(home.name()));
        }
    }

    private static void requirePool(Reader reader, String pool, PlacementCandidate home) {
        if (!Instances.pools(reader, home.id()).contains(pool)) {
            throw new ApiException(
                    400,
                    "Failed creating instance record: Failed initializing instance: Failed getting root disk: Storage pool \"%s\" is not there"
                            .formatted(pool));
        }
    }

    private InstanceUpdate finished(
            InstanceDraft draft, Expansion expansion, PlacementTarget wish) {
        var own = draft.own();
        var config =
                new TreeMap<>(
                        Restrictions.withServerKeys(
                                NicNames.keepHostNames(own.config(), Map.of()), Map.of()));
        config.put(
                ImageTemplates.DUE,
                draft.copied().isPresent() ? ImageTemplates.COPY : ImageTemplates.CREATE);
        config.putAll(drafts.addresses(expansion.devices()));
        if (wish instanceof PlacementTarget.InGroup(var group)) {
            config.put(Instance.CLUSTER_GROUP, group);
        }
        return own.withConfig(config);
    }
}
