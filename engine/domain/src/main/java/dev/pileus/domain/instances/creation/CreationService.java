package dev.pileus.domain.instances.creation;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.ApiException;
import dev.pileus.api.NewInstance;
import dev.pileus.api.Operation;
import dev.pileus.database.Database;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.Urls;
import dev.pileus.domain.instances.InstanceStatements;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.operations.BackgroundTask;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.operations.Progress;
import dev.pileus.domain.options.SnapshotSchedule;
import dev.pileus.domain.options.VolumeSizes;
import dev.pileus.domain.peers.Message;
import dev.pileus.domain.peers.Message.Done;
import dev.pileus.domain.peers.MessageHandlers;
import dev.pileus.domain.projects.Projects;
import java.time.Duration;
import java.util.Map;

/// Creates instances (contract 15.2) in two steps: [#place] runs on any member, chooses the
/// instance's member and stores its row; [#build] creates its files on that member. Errors are
/// thrown as [ApiException]. Thread-safe.
public final class CreationService {
    private final Database database;
    private final ThisMember here;
    private final InstanceReservation reservation;
    private final InstanceBuilder builder;
    private final OperationsService operations;

    public CreationService(
            Database database,
            ThisMember here,
            InstanceReservation reservation,
            InstanceBuilder builder,
            OperationsService operations) {
        this.database = database;
        this.here = here;
        this.reservation = reservation;
        this.builder = builder;
        this.operations = operations;
    }

    /// Validates a new instance, chooses its member and stores it as incomplete, reserving its
    /// name.
    ///
    /// @param target a member, `@GROUP`, or empty
    /// @throws ApiException 400 if the request is invalid, 403 if the project forbids it or the
    ///   building member is evacuated, 404 if the source is missing, 409 if the name is taken
    public PlacedInstance place(String project, NewInstance wanted, String target) {
        // Validates the snapshot schedule and root disk size, except for a copy. A copy's request
        // repeats its source's stored keys, so [InstanceDraftFactory] later checks only those that
        // differ.
        if (!wanted.source().type().equals("copy")) {
            SnapshotSchedule.checkChange(Map.of(), wanted.config());
            VolumeSizes.checkRootChange(Map.of(), wanted.devices());
        }
        return reservation.place(project, wanted, wanted, target);
    }

    /// Starts an operation that creates an instance from a remote image. The download may take
    /// long, so the member is chosen only afterwards.
    ///
    /// @param target a member, `@GROUP`, or empty
    public Operation fetchAndBuild(
            String project, NewInstance wanted, String target, InstanceDelivery delivery) {
        SnapshotSchedule.checkChange(Map.of(), wanted.config());
        VolumeSizes.checkRootChange(Map.of(), wanted.devices());
        var name = reservation.name(wanted);
        var owner =
                database.readLatest(reader -> {
                    InstanceReservation.requireFree(reader, project, name);
                    return Projects.known(reader, project).name();
                });
        return operations.start(
                BackgroundTask.of(
                                "Creating instance",
                                progress -> {
                                    var source =
                                            reservation.fetchImage(
                                                    project, wanted.source(), target, progress);
                                    var local = wanted.with(name, source);
                                    build(
                                            reservation.place(project, wanted, local, target),
                                            local,
                                            delivery,
                                            progress);
                                })
                        .in(owner)
                        .about("instances", Urls.in(owner, "instances", name)));
    }

    /// Starts an operation that builds a placed instance and, if requested, starts it.
    ///
    /// @param delivery transfers the instance if its destination is another member
    public Operation build(PlacedInstance placed, NewInstance wanted, InstanceDelivery delivery) {
        var instance = placed.instance();
        return operations.start(
                BackgroundTask.of(
                                "Creating instance",
                                progress -> build(placed, wanted, delivery, progress))
                        .in(instance.project())
                        .about("instances", instance.url()));
    }

    /// Asks the member that a new instance was placed on to build it.
    ///
    /// @param instance the instance's row ID
    @JsonTypeName("CreationService.Build")
    public record Build(long instance, NewInstance wanted) implements Message.Command {
        @Override
        public Duration timeout() {
            return Duration.ofDays(1);
        }
    }

    /// Registers the handler for [Build] requests from other members.
    ///
    /// @param delivery transfers instances to other members
    public void answer(MessageHandlers handlers, InstanceDelivery delivery) {
        handlers.on(
                Build.class,
                (message, stream) -> {
                    var instance =
                            database.readLatest(reader ->
                                    Instances.find(reader, message.instance()).orElseThrow());
                    build(
                            new PlacedInstance(instance, ""),
                            message.wanted(),
                            delivery,
                            Progress.NONE);
                    return new Done();
                });
    }

    private void build(
            PlacedInstance placed, NewInstance wanted, InstanceDelivery delivery, Progress progress)
            throws InterruptedException {
        if (placed.instance().member() == here.id()) {
            builder.build(placed, wanted, delivery, progress);
        } else {
            buildThere(placed.instance(), wanted, delivery);
        }
    }

    /// Places an instance and builds it on this member, from files that only this member has.
    void createFromLocalFiles(
            String project,
            NewInstance wanted,
            String target,
            InstanceDelivery delivery,
            Progress progress,
            InstanceBuilder.Filling filling)
            throws InterruptedException {
        builder.build(
                reservation.place(project, wanted, wanted, target, true),
                wanted,
                delivery,
                progress,
                filling);
    }

    /// Builds the instance on another member. That member removes a failed instance itself; if it
    /// is unreachable, the incomplete row is deleted here.
    private void buildThere(
            StoredInstance instance, NewInstance wanted, InstanceDelivery delivery) {
        try {
            delivery.build(instance, wanted);
        } catch (RuntimeException e) {
            database.readLatest(reader -> Instances.find(reader, instance.id()))
                    .filter(unfinished -> !unfinished.whole())
                    .ifPresent(this::abandon);
            throw e;
        }
    }

    /// Deletes the row of an unbuilt instance whose member is unreachable, releasing its name.
    /// Keeps a complete instance: only the member's reply may have been lost.
    public void abandon(StoredInstance instance) {
        database.change(_ -> InstanceStatements.deleteIfIncomplete(instance));
    }

    /// A new instance that has a row and a member, but no files yet.
    ///
    /// @param instance the instance, located on the member that builds it
    /// @param destination the member that it is transferred to afterwards; empty if it stays
    /// @param allowInconsistent whether a running instance that it is copied from is not frozen
    public record PlacedInstance(
            StoredInstance instance, String destination, boolean allowInconsistent) {

        public PlacedInstance(StoredInstance instance, String destination) {
            this(instance, destination, false);
        }

        public PlacedInstance allowingInconsistent(boolean allowed) {
            return new PlacedInstance(instance, destination, allowed);
        }
    }
}
