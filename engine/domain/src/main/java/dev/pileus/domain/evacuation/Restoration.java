package dev.pileus.domain.evacuation;

import dev.pileus.api.Instance;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.Parallel;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.Urls;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.events.LifecycleEvent;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.power.InstanceRunner;
import dev.pileus.domain.members.MaintenanceService;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.moves.StaleCopies;
import dev.pileus.domain.operations.Progress;
import dev.pileus.domain.peers.Peers;
import java.util.List;

/// Restores this member after an evacuation (contract 11.3). If an instance cannot be migrated
/// back, the member stays evacuated and nothing is rolled back: a second restore handles the rest.
/// An instance that fails to start fails the operation, but the member still becomes available.
public final class Restoration {
    private final Database database;
    private final ThisMember here;
    private final MaintenanceService maintenance;
    private final InstanceRunner power;
    private final ReceivingMember receiver;
    private final Peers peers;
    private final EventHub events;

    public Restoration(
            Database database,
            ThisMember here,
            MaintenanceService maintenance,
            InstanceRunner power,
            ReceivingMember receiver,
            Peers peers,
            EventHub events) {
        this.database = database;
        this.here = here;
        this.maintenance = maintenance;
        this.power = power;
        this.receiver = receiver;
        this.peers = peers;
        this.events = events;
    }

    /// Restores this evacuated member: starts its instances that should be running, migrates the
    /// evacuated ones back, and marks it as available.
    ///
    /// @param skip whether to change only the member's state, without starting or migrating
    ///   instances
    void run(boolean skip, Progress progress) throws InterruptedException {
        maintenance.beginRestore(here.name(), !displaced().isEmpty());
        var report = new EvacuationReport(progress);
        if (!skip) {
            try {
                fill(report);
            } catch (RuntimeException | InterruptedException e) {
                maintenance.evacuated(here.name());
                throw e;
            }
        }
        maintenance.available(here.name());
        events.publish(
                LifecycleEvent.of(
                        "cluster-member-restored", Urls.of("cluster", "members", here.name())));
        report.requireStarted("The member works again, but not everything runs on it");
    }

    private void fill(EvacuationReport report) throws InterruptedException {
        var asleep =
                database.readLatest(reader -> Instances.on(reader, here.id())).stream()
                        .filter(power::shallBeUp)
                        .filter(instance -> !power.power(instance).isUp())
                        .toList();
        var displaced = displaced();
        report.expect(asleep.size() + displaced.size());
        Parallel.each(
                asleep,
                Parallel.HEAVY_JOBS,
                instance -> {
                    start(instance, report);
                    report.done();
                });
        Parallel.each(
                displaced,
                Parallel.HEAVY_JOBS,
                instance -> {
                    fetch(instance, report);
                    report.done();
                });
        report.requireSuccess("Failed to restore instances");
    }

    private void fetch(StoredInstance instance, EvacuationReport report)
            throws InterruptedException {
        var home = database.read(reader -> member(reader, instance.member()));
        boolean shallBeUp;
        try {
            report.movingFrom(instance);
            shallBeUp = peers.ask(home, new ReceivingMember.Return(instance.id())).shallBeUp();
        } catch (RuntimeException e) {
            report.failed(instance, "is on \"%s\"".formatted(place(instance)), e);
            return;
        }
        if (shallBeUp) {
            start(instance, report);
            // Asks the previous member to delete its stale copy only after the start, to keep the
            // downtime short. If that member does not answer, it cleans up later.
            var _ = peers.askAll(List.of(home), new StaleCopies.Clear());
        }
    }

    /// Rereads the instance's location, since it may have arrived although the request failed.
    private String place(StoredInstance instance) {
        return database.read(reader -> Instances.find(reader, instance.id()))
                .map(StoredInstance::location)
                .orElse("");
    }

    private void start(StoredInstance instance, EvacuationReport report)
            throws InterruptedException {
        report.starting(instance);
        try {
            receiver.start(instance.id());
        } catch (RuntimeException e) {
            report.notStarted(instance, "is on \"%s\" and does not run".formatted(here.name()), e);
        }
    }

    /// Returns the instances that were evacuated from this member and are still on other members.
    private List<StoredInstance> displaced() {
        return database.readLatest(Instances::all).stream()
                .filter(instance -> instance.member() != here.id())
                .filter(instance ->
                        instance.ownSetting(Instance.EVACUATE_ORIGIN).equals(here.name()))
                .toList();
    }

    private static Member member(Reader reader, long id) {
        return MembersReader.all(reader).stream()
                .filter(member -> member.id() == id)
                .findFirst()
                .orElseThrow();
    }
}
