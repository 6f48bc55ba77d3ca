package dev.pileus.domain.instances;

import dev.pileus.api.ApiException;
import dev.pileus.api.NewInstance;
import dev.pileus.api.Operation;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.Urls;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.events.LifecycleEvent;
import dev.pileus.domain.operations.BackgroundTask;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.operations.Progress;
import dev.pileus.domain.options.SnapshotSchedule;
import dev.pileus.domain.options.VolumeSizes;
import dev.pileus.domain.peers.Message;
import dev.pileus.domain.peers.Message.Done;
import dev.pileus.domain.peers.MessageHandlers;
import dev.pileus.domain.placement.PlacementService;
import dev.pileus.domain.projects.Projects;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;

/// Creates instances (contract 15.2) in two steps: [#place] runs on any member, chooses the
/// instance's member and stores its row; [#build] creates its files on that member. Errors are
/// thrown as [ApiException]. Thread-safe.
public final class CreationService {
    private final Database database;
    private final InstanceReservation reservation;
    private final ThisMember here;
    private final PlacementService placement;
    private final InstanceDraftFactory drafts;
    private final ImageSource images;
    private final RootVolumeFiller filler;
    private final OperationsService operations;
    private final PowerService power;
    private final KeyedLocks work;
    private final InstanceRemoval removal;
    private final EventHub events;

    public CreationService(
            Database database,
            ThisMember here,
            PlacementService placement,
            InstanceDraftFactory drafts,
            ImageSource images,
            DeviceChecks checks,
            RootVolumeFiller filler,
            OperationsService operations,
            PowerService power,
            KeyedLocks work,
            InstanceRemoval removal,
            EventHub events,
            InstantSource time) {
        this.database = database;
        this.reservation =
                new InstanceReservation(
                        database, here, placement, drafts, images, checks, filler.volumes(), time);
        this.here = here;
        this.placement = placement;
        this.drafts = drafts;
        this.images = images;
        this.filler = filler;
        this.operations = operations;
        this.power = power;
        this.work = work;
        this.removal = removal;
        this.events = events;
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
        var name = drafts.name(wanted);
        var owner =
                database.readLatest(reader -> {
                    InstanceReservation.requireFree(reader, project, name);
                    return Projects.known(reader, project).name();
                });
        return operations.start(
                BackgroundTask.of(
                                "Creating instance",
                                progress -> {
                                    var online = placement.online();
                                    var ranked =
                                            database.read(reader ->
                                                    reservation.architectures(
                                                            reader, online, project, target));
                                    var source =
                                            images.fetch(
                                                    project, wanted.source(), ranked, progress);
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
    public record Build(long instance, NewInstance wanted) implements Message<Done> {
        @Override
        public Class<Done> answer() {
            return Done.class;
        }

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
        var instance = placed.instance();
        if (instance.member() != here.id()) {
            buildThere(instance, wanted, delivery);
            return;
        }
        buildHere(
                placed,
                wanted,
                delivery,
                progress,
                _ -> filler.fill(instance, wanted.source(), progress));
    }

    /// Places an instance and builds it on this member, from files that only this member has.
    void createFromLocalFiles(
            String project,
            NewInstance wanted,
            String target,
            InstanceDelivery delivery,
            Progress progress,
            Filling filling)
            throws InterruptedException {
        buildHere(
                reservation.place(project, wanted, wanted, target, true),
                wanted,
                delivery,
                progress,
                filling);
    }

    /// Creates the volume of an incomplete instance, under the instance's lock.
    @FunctionalInterface
    interface Filling {
        /// Creates and fills the new instance's volume.
        ///
        /// @return the SQL statements that record the use of its image, which the caller writes;
        ///   empty if there are none
        Batch fill(StoredInstance instance) throws InterruptedException;
    }

    private void buildHere(
            PlacedInstance placed,
            NewInstance wanted,
            InstanceDelivery delivery,
            Progress progress,
            Filling filling)
            throws InterruptedException {
        var instance = placed.instance();
        work.alone(
                instance.id(),
                held -> {
                    try {
                        var pending = filling.fill(instance);
                        if (placed.destination().isEmpty()) {
                            markComplete(instance, pending);
                        } else {
                            if (!pending.isEmpty()) {
                                database.change(reader -> pending);
                            }
                            // Transfers the instance to its destination. Only the transfer marks it
                            // complete, so that recovery deletes it here after an interruption.
                            delivery.take(held, instance, placed.destination(), progress);
                        }
                    } catch (RuntimeException | InterruptedException e) {
                        removal.undo(held, instance);
                        throw e;
                    }
                    publish(placed);
                    if (wanted.start() && placed.destination().isEmpty()) {
                        power.start(held, instance);
                    }
                });
        if (wanted.start() && !placed.destination().isEmpty()) {
            // Starts the instance on its destination member only after releasing the instance lock
            // here. Otherwise a concurrent move from the destination back to this member could
            // deadlock on that lock.
            delivery.start(instance, placed.destination());
        }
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

    private void markComplete(StoredInstance instance, Batch pending) {
        database.change(reader ->
                Batch.builder().add(InstanceStatements.whole(instance, true)).add(pending).build());
    }

    private void publish(PlacedInstance placed) {
        var instance = placed.instance();
        events.publish(
                LifecycleEvent.of("instance-created", instance.url())
                        .in(instance.project())
                        .with("type", instance.type())
                        .with(
                                "location",
                                placed.destination().isEmpty()
                                        ? instance.location()
                                        : placed.destination())
                        .with(
                                "storage-pool",
                                InstanceVolumes.rootPool(instance.expandedDevices())));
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
    public record PlacedInstance(StoredInstance instance, String destination) {}
}
