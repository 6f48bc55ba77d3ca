package dev.pileus.model.definitions;

import dev.pileus.api.Flags;
import dev.pileus.client.ClientException;
import dev.pileus.client.Failure;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.definitions.DefinitionRequest.Kind;
import dev.pileus.model.definitions.DefinitionRequest.Presence;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.resources.BridgeOverlaps;
import dev.pileus.model.resources.stored.Stored;
import dev.pileus.model.resources.stored.StoredValues;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// Creates a storage pool or network: defines it on each member that lacks it, then creates it
/// cluster-wide. A plan computed from the current state holds only the remaining steps.
///
/// @param missing members where it is still to be defined; empty on a standalone server
/// @param wrong members where it is defined with other settings
/// @param silent offline members; it cannot be created while there are any
public record DefinitionPlan(
        DefinitionRequest wanted,
        Presence presence,
        List<String> missing,
        List<String> wrong,
        List<String> silent,
        StockCommands commands,
        DiskReview disks)
        implements StepPlan {

    public static DefinitionPlan of(
            DefinitionRequest wanted,
            ClusterImage image,
            StockCommands commands,
            DiskReview disks) {
        var presence = wanted.in(image);
        return new DefinitionPlan(
                wanted,
                presence,
                ConfigOptions.isDefinedPerMember(wanted.type())
                        ? image.memberNames().stream()
                                .filter(name -> !presence.members().contains(name))
                                .toList()
                        : List.of(),
                wanted.corrects()
                        ? presence.members().stream()
                                .filter(wanted.members()::containsKey)
                                .sorted()
                                .toList()
                        : List.of(),
                image.members().stream()
                        .filter(MemberImage::isSilent)
                        .map(MemberImage::name)
                        .toList(),
                commands,
                disks);
    }

    @Override
    public String key() {
        return "definitions." + wanted.kind().word + ".";
    }

    /// Returns why a creation has failed; empty after a success, and for any other change.
    public static Optional<Phrase> failureIn(Outcome outcome) {
        boolean ofCreation =
                outcome.states().keySet().stream()
                        .anyMatch(row ->
                                row instanceof Step step && step.task() instanceof CreationTask);
        return ofCreation && !outcome.isDone()
                ? Optional.of(outcome.remarks().getFirst().detail())
                : Optional.empty();
    }

    private sealed interface CreationTask extends Task {}

    @Override
    public List<Object> arguments() {
        int awaited = isBlocked() ? 0 : silent.size();
        return List.of(wanted.name(), awaited, wanted.type(), lacksNat() ? 1 : 0);
    }

    /// Returns whether silent members leave nothing to do, since nothing is defined per member.
    private boolean isBlocked() {
        return !silent.isEmpty()
                && !presence.isCreated()
                && !ConfigOptions.isDefinedPerMember(wanted.type());
    }

    /// Returns whether it creates a bridge with a given subnet, for which servers leave NAT off.
    private boolean lacksNat() {
        return silent.isEmpty()
                && wanted.type().equals("bridge")
                && wanted.config().getOrDefault("ipv4.address", "").contains("/")
                && !Flags.isOn(wanted.config().getOrDefault("ipv4.nat", ""));
    }

    @Override
    public List<Step> steps() {
        var steps = new ArrayList<Step>();
        for (var member : missing) {
            steps.add(
                    new Step(
                            member,
                            Phrase.of("definitions.step.define"),
                            settings(wanted.members().getOrDefault(member, Map.of())),
                            wanted.command(commands, member),
                            new Define(wanted, member, silent.contains(member))));
        }
        if (presence.isCreated()) {
            return steps;
        }
        for (var member : wrong) {
            steps.add(
                    new Step(
                            member,
                            Phrase.of("definitions.step.correct"),
                            settings(wanted.members().getOrDefault(member, Map.of())),
                            wanted.correction(commands, member),
                            new Correct(wanted, member)));
        }
        if (silent.isEmpty()) {
            steps.add(
                    new Step(
                            wanted.name(),
                            Phrase.of("definitions.step.create"),
                            settings(wanted.config()),
                            wanted.command(commands, ""),
                            new Create(
                                    wanted,
                                    common(),
                                    disks,
                                    Stream.concat(presence.members().stream(), missing.stream())
                                            .sorted()
                                            .toList())));
        }
        return steps;
    }

    /// Leaves out the members without settings of their own, unless nothing else is done.
    @Override
    public boolean isNotable(Object row) {
        return presence.isCreated()
                || !silent.isEmpty()
                || !(row instanceof Step step && step.task() instanceof Define define)
                || !wanted.members().getOrDefault(define.member(), Map.of()).isEmpty();
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        if (wanted.kind() == Kind.NETWORK) {
            return BridgeOverlaps.ofNew(wanted.name(), wanted.type(), wanted.config(), image);
        }
        return wanted.wiped().stream()
                .map(Affected.Type.DISK::named)
                .map(disk -> Effect.of(Effect.Kind.DATA_LOST, disk, "effect.erased"))
                .toList();
    }

    @Override
    public Optional<Phrase> acknowledgement() {
        var wiped = wanted.wiped();
        return wiped.isEmpty()
                ? Optional.empty()
                : Optional.of(Phrase.of("definitions.wipes", Phrase.firstOf(wiped, 4, ", ")));
    }

    @Override
    public String effectHead() {
        return "definitions.column.settings";
    }

    private static Phrase settings(Map<String, String> config) {
        return Phrase.verbatim(
                String.join(
                        " ",
                        new TreeMap<>(config)
                                .entrySet().stream()
                                        .map(one -> one.getKey() + "=" + one.getValue())
                                        .toList()));
    }

    /// Returns the configuration for the final request that creates the pool or network
    /// cluster-wide. On a standalone server it includes the member-specific keys. It is empty in
    /// the `Errored` state, since servers refuse the settings a second time.
    private Map<String, String> common() {
        if (presence.isErrored()) {
            return Map.of();
        }
        var all = new TreeMap<>(wanted.config());
        if (missing.isEmpty() && presence.equals(Presence.NONE)) {
            wanted.members().values().forEach(all::putAll);
        }
        return all;
    }

    /// Blocks the creation of a pool while a member's settings are unread, since they may erase a
    /// disk that the acknowledgement does not name.
    @Override
    public List<Remark> obstacles() {
        if (isBlocked()) {
            return List.of(Remark.danger("definitions.blocked", String.join(", ", silent)));
        }
        if (wanted.kind() != Kind.POOL || presence.isCreated() || !silent.isEmpty()) {
            return List.of();
        }
        var unread = wanted.unread().stream().filter(presence.members()::contains).toList();
        return !unread.isEmpty()
                ? List.of(
                        new Remark(
                                Tone.DANGER,
                                Phrase.of("definitions.unread", Phrase.firstOf(unread, 4, ", ")),
                                Phrase.of("definitions.unread.detail")))
                : disks.obstacles();
    }

    @Override
    public List<String> identities() {
        return disks.identities();
    }

    @Override
    public List<Remark> cautions() {
        return silent.isEmpty() || isBlocked()
                ? disks.cautions()
                : List.of(
                        new Remark(
                                Tone.CAUTION,
                                Phrase.of("definitions.silent", String.join(", ", silent)),
                                Phrase.of("definitions.silent.detail")));
    }

    /// Returns the pool or network as a member reports it, or as the cluster does.
    ///
    /// @param member empty for the cluster
    private static Stored onMember(DefinitionRequest wanted, String member) {
        return new Stored(
                Phrase.verbatim(VolumeChange.place(wanted.name(), member)),
                now ->
                        Optional.of(
                                now.shared(
                                        server -> wanted.values(server, member), wanted, member)));
    }

    private static Map<String, String> ownKeys(DefinitionRequest wanted, String member) {
        return StoredValues.withSet(
                kept(wanted, wanted.members().getOrDefault(member, Map.of())),
                "locations",
                List.of(member));
    }

    /// Omits the keys that storage drivers replace with what they have made or found.
    private static Map<String, String> kept(DefinitionRequest wanted, Map<String, String> config) {
        var kept = new TreeMap<>(config);
        if (wanted.kind() == Kind.POOL) {
            kept.keySet()
                    .removeIf(key ->
                            key.matches("source(\\.wipe)?|lvm\\.vg_name|ceph\\.osd\\.pg_num"));
            // Only a pool in a loop file keeps its size.
            if (config.containsKey("source")) {
                kept.remove("size");
            }
        }
        return kept;
    }

    private record Define(DefinitionRequest wanted, String member, boolean silent)
            implements CreationTask, Expecting {
        private static final String THERE_ALREADY = "already defined";

        /// Defines the pool or network on one member. Ignores an "already defined" error, since the
        /// console's copy of the cluster state may be stale.
        @Override
        public void run(StepContext context) {
            try {
                wanted.define(context.server(), member);
            } catch (ClientException refusal) {
                if (!String.valueOf(refusal.getMessage()).contains(THERE_ALREADY)) {
                    throw refusal;
                }
            }
        }

        /// Asks the cluster in place of a silent member, unless there are settings to confirm,
        /// which only the member reports.
        @Override
        public List<Postcondition> postconditions() {
            var settings = kept(wanted, wanted.members().getOrDefault(member, Map.of()));
            var asked = silent && settings.isEmpty() ? "" : member;
            return List.of(onMember(wanted, asked).isCreatedWith(ownKeys(wanted, member)));
        }
    }

    private record Correct(DefinitionRequest wanted, String member)
            implements CreationTask, Expecting {
        @Override
        public void run(StepContext context) {
            wanted.correct(context.server(), member);
        }

        @Override
        public List<Postcondition> postconditions() {
            return List.of(onMember(wanted, member).isCreatedWith(ownKeys(wanted, member)));
        }
    }

    private record Create(
            DefinitionRequest wanted,
            Map<String, String> common,
            DiskReview disks,
            List<String> members)
            implements CreationTask, Expecting {
        private static final int AT_ONCE = 8;
        private static final int NAMED = 10;

        @Override
        public void run(StepContext context) {
            var server = context.server();
            if (wanted.kind() == Kind.POOL) {
                refuseUnplannedErasures(server);
                disks.confirm();
            }
            try {
                wanted.create(server, common);
            } catch (ClientException failure) {
                boolean answered =
                        failure.failure() instanceof Failure.Refused
                                || failure.failure() instanceof Failure.OperationFailed;
                if (members.isEmpty() || !answered) {
                    throw failure;
                }
                throw new FailedException(resultByMember(server), FailedException.wordsOf(failure));
            }
        }

        /// Fails if the members' current settings erase a disk that the plan does not show. Another
        /// client may have changed them, and the cluster image does not hold them.
        private void refuseUnplannedErasures(ServerApi server) {
            var unplanned = new ArrayList<>(PoolErasures.read(server, wanted.name(), members));
            unplanned.removeAll(wanted.wiped());
            unplanned.removeAll(PoolErasures.of(wanted.members()));
            if (!unplanned.isEmpty()) {
                throw new FailedException(
                        Phrase.of(
                                "definitions.wipes.unplanned",
                                Phrase.firstOf(unplanned, NAMED, ", ")));
            }
        }

        /// Queries each member to list those where creation failed, since the error does not always
        /// name the member.
        private Phrase resultByMember(ServerApi server) {
            var unready =
                    members.stream()
                            .gather(
                                    Gatherers.mapConcurrent(
                                            AT_ONCE,
                                            member ->
                                                    Optional.of(member)
                                                            .filter(_ -> !isReady(server, member))))
                            .flatMap(Optional::stream)
                            .toList();
            return Phrase.of(
                    "definitions." + wanted.kind().word + ".partial",
                    Phrase.firstOf(unready, NAMED, ", "),
                    members.size() - unready.size(),
                    members.size());
        }

        private boolean isReady(ServerApi server, String member) {
            try {
                return wanted.shareOf(server, member).isCreated();
            } catch (ClientException unreachable) {
                return false;
            }
        }

        @Override
        public List<Postcondition> postconditions() {
            var created = StoredValues.with(kept(wanted, common), "status", Presence.CREATED);
            return Stream.concat(
                            Stream.of(onMember(wanted, "").isCreatedWith(created)),
                            members.stream()
                                    .map(member ->
                                            onMember(wanted, member)
                                                    .has(Map.of("status", Presence.CREATED))))
                    .toList();
        }
    }
}
