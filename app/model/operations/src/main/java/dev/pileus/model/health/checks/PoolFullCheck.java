package dev.pileus.model.health.checks;

import dev.pileus.api.MemberState.PoolUsage;
import dev.pileus.api.MemberState.Usage;
import dev.pileus.api.StoragePool;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.state.Availability;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.health.survey.HealthSurvey;
import dev.pileus.model.health.survey.Surveyor;
import dev.pileus.model.text.Phrase;
import java.util.Optional;

/// Finds storage pools whose space or inodes are more than 80 % used on a member.
final class PoolFullCheck implements HealthCheck {
    private static final double WARNING = 0.8;
    private static final double ERROR = 0.9;

    @Override
    public void run(CheckRun run) {
        if (!run.has(Part.POOLS)) {
            return;
        }
        var members = HealthSurvey.subjects(run.image());
        var all = run.image().definitions().pools();
        // Incus and LXD always report zeros as the usage of a cephobject pool.
        var pools = all.stream().filter(one -> !one.driver().equals("cephobject")).toList();
        if (pools.isEmpty() && !all.isEmpty()) {
            run.doesNotApply(Phrase.of("health.exempt.objectPools"));
        }
        var availability = new Availability.Lookup(run.image());
        for (var pool : pools) {
            if (!pool.status().equals(StoragePool.CREATED)) {
                continue;
            }
            var shared =
                    run.image().capabilities().storage().isShared(pool)
                            ? members.stream()
                                    .flatMap(one -> usage(run, one, pool.name()).stream())
                                    .findFirst()
                            : Optional.<PoolUsage>empty();
            if (shared.isPresent()) {
                judge(run, pool, "", shared.get());
                continue;
            }
            for (var member : members) {
                if (availability.ofPool(member, pool.name()) == Availability.State.UNAVAILABLE) {
                    continue; // reports the disk that holds the pool's mount point
                }
                usage(run, member, pool.name())
                        .ifPresentOrElse(
                                usage -> judge(run, pool, member, usage),
                                () -> run.couldNotAsk(member));
            }
        }
    }

    /// Returns a pool's usage on a member. Prefers the values in the live cluster state, which are
    /// newer than the survey's and match those on the map.
    private static Optional<PoolUsage> usage(CheckRun run, String name, String pool) {
        var member = run.image().member(name);
        if (Surveyor.hasFailed(run.image(), name)) {
            return Optional.empty();
        }
        var load = member.flatMap(MemberImage::load);
        var space = load.map(one -> one.pools().get(pool));
        return load.flatMap(one -> one.report().state())
                .map(state -> state.storagePools().get(pool))
                .or(() ->
                        run.survey()
                                .member(name)
                                .map(facts -> facts.pools().get(pool))
                                .map(surveyed ->
                                        new PoolUsage(
                                                space.orElse(surveyed.space()), surveyed.inodes())))
                .filter(usage -> usage.space().total() > 0);
    }

    /// Records a warning if more than 80 % of a pool's space or inodes are used, and an error above
    /// 90 %.
    ///
    /// @param member empty for a shared pool or a standalone server
    private static void judge(CheckRun run, StoragePool stored, String member, PoolUsage usage) {
        var pool = stored.name();
        var space = usage.space();
        var inodes = usage.inodes();
        double share = Math.max(share(space), share(inodes));
        if (share <= WARNING) {
            return;
        }
        // The engine reports the metadata blocks of a thin pool as its inodes.
        boolean metadata = stored.driver().equals("lvm") && share(inodes) > share(space);
        run.found(
                        share > ERROR ? Severity.ERROR : Severity.WARNING,
                        member.isEmpty() ? pool : pool + "@" + member,
                        magnitude(share),
                        Phrase.of(
                                member.isEmpty() ? "health.pool" : "health.pool.on",
                                pool,
                                share,
                                member),
                        share(space) >= share(inodes)
                                ? Phrase.of(
                                        "health.pool.space",
                                        new Phrase.Bytes(space.used()),
                                        new Phrase.Bytes(space.total()))
                                : Phrase.of(
                                        metadata ? "health.pool.metadata" : "health.pool.inodes",
                                        inodes.used(),
                                        inodes.total()),
                        Remedy.show(
                                Phrase.of(
                                        metadata
                                                ? "health.pool.metadata.advice"
                                                : "health.pool.advice"),
                                new Entity.StoragePool(pool)))
                .onMember(member)
                .on(
                        new Entity.StoragePool(pool),
                        Phrase.of(
                                member.isEmpty() ? "health.pool.brief" : "health.pool.on.brief",
                                share,
                                member));
    }

    /// Returns the finding's magnitude, whose growth ends a mute: the used percentage, rounded down
    /// to a multiple of five for a warning.
    private static long magnitude(double share) {
        long percent = (long) (share * 100);
        return share > ERROR ? percent : percent - percent % 5;
    }

    /// Returns the used fraction of space or inodes; 0 if the total is 0, as on file systems
    /// without a fixed number of inodes.
    private static double share(Usage usage) {
        return usage.total() > 0 ? (double) usage.used() / usage.total() : 0;
    }
}
