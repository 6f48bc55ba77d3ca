package dev.pileus.model.settings;

import dev.pileus.api.MemberStatus;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.settings.placement.ScriptletReview;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Describes the risks of a cluster's settings once the given changes are made. Invalid values
/// count as unchanged.
public record SettingRisks(ClusterImage image, List<SettingChange> changes) {

    /// The seconds within which most hosts reboot; a shorter healing threshold causes a warning.
    private static final int SLOW_REBOOT = 600;

    private static final int USUAL_OFFLINE = 20;
    private static final int LONG_OFFLINE = 120;
    private static final int NAMED = 5;

    public SettingRisks {
        changes =
                changes.stream()
                        .filter(change ->
                                SettingValues.problem(change.key(), change.after()).isEmpty())
                        .toList();
    }

    List<Remark> verdicts() {
        return changesRoles() && isCluster() ? roles().verdicts() : List.of();
    }

    /// Returns the cautions for the changed keys, such as role limits, healing, image replicas and
    /// rebalancing.
    List<Remark> cautions() {
        var all = new ArrayList<Remark>();
        if (changesRoles() && isCluster()) {
            all.addAll(roles().cautions());
        }
        if (touches(ServerKeys.OFFLINE_THRESHOLD)) {
            all.addAll(offline());
        }
        if (touches(ServerKeys.HEALING_THRESHOLD) || touches(ServerKeys.OFFLINE_THRESHOLD)) {
            all.addAll(healing());
        }
        if (touches(ServerKeys.IMAGE_REPLICAS)) {
            all.addAll(replicas());
        }
        changes.stream()
                .filter(change -> change.key().equals(ServerKeys.SCRIPTLET))
                .forEach(change -> all.addAll(ScriptletReview.cautions(image, change.after())));
        if (touches("cluster.rebalance.")) {
            all.addAll(rebalancing());
        }
        return Stream.concat(all.stream(), keys().stream()).toList();
    }

    /// Returns the cautions about single keys, such as those that can lock clients out.
    private List<Remark> keys() {
        return changes.stream().flatMap(this::caution).distinct().toList();
    }

    private Stream<Remark> caution(SettingChange change) {
        boolean expiresAnyway =
                change.key().equals(ServerKeys.TRUST_TOKEN_EXPIRY)
                        && !image.capabilities().access().defaultTrustTokenExpiry().isEmpty();
        return expiresAnyway ? Stream.empty() : KeyCautions.of(change).stream();
    }

    public RoleLimitForecast roles() {
        return RoleLimitForecast.of(
                image, number(ServerKeys.MAX_VOTERS), number(ServerKeys.MAX_STANDBY));
    }

    /// Returns the risks of the offline threshold.
    public List<Remark> offline() {
        int seconds = number(ServerKeys.OFFLINE_THRESHOLD);
        if (seconds < USUAL_OFFLINE) {
            return List.of(remark(Tone.CAUTION, "offlineShort", seconds));
        }
        return seconds > LONG_OFFLINE
                ? List.of(remark(Tone.CAUTION, "offlineLong", seconds))
                : List.of();
    }

    /// Returns the risks of healing; empty if it is off.
    public List<Remark> healing() {
        int wanted = number(ServerKeys.HEALING_THRESHOLD);
        if (wanted <= 0 || !image.capabilities().hasSetting(ServerKeys.HEALING_THRESHOLD)) {
            return List.of();
        }
        int seconds = Math.max(wanted, number(ServerKeys.OFFLINE_THRESHOLD));
        var risks = new ArrayList<Remark>();
        var silent =
                image.members().stream()
                        .filter(one -> one.isSilent() && one.condition() != MemberStatus.EVACUATED)
                        .map(MemberImage::name)
                        .toList();
        if (!silent.isEmpty()) {
            risks.add(remark(Tone.DANGER, "healsNow", Phrase.firstOf(silent, NAMED, ", ")));
        }
        risks.add(mayHaveSharedPool() ? fencing() : remark(Tone.CAUTION, "noSharedPool"));
        if (seconds < SLOW_REBOOT) {
            risks.add(remark(Tone.CAUTION, "slowReboot", seconds));
        }
        if (seconds > wanted) {
            risks.add(remark(Tone.NEUTRAL, "healsLater", seconds));
        }
        return risks;
    }

    private Remark fencing() {
        var server = image.capabilities();
        if (server.cluster().fencesMembers()) {
            return remark(Tone.NEUTRAL, "fences");
        }
        return remark(
                Tone.CAUTION, server.cluster().pingsBeforeHealing() ? "pingOnly" : "noFencing");
    }

    private boolean mayHaveSharedPool() {
        return !image.isCurrent(UnreadPart.Part.POOLS)
                || image.definitions().pools().stream()
                        .anyMatch(image.capabilities().storage()::isShared);
    }

    /// Returns what the number of image copies means for this cluster.
    public List<Remark> replicas() {
        int copies = number(ServerKeys.IMAGE_REPLICAS);
        int members = image.members().size();
        if (!isCluster() || members < 2) {
            return List.of();
        }
        if (copies == 1) {
            return List.of(remark(Tone.CAUTION, "oneCopy"));
        }
        return List.of(
                copies < 0 || copies >= members
                        ? remark(Tone.NEUTRAL, "everyMember", members)
                        : remark(Tone.NEUTRAL, "copies", copies, members));
    }

    /// Returns what rebalancing moves on this server, as a caution if it is on.
    public List<Remark> rebalancing() {
        if (!image.capabilities().hasSetting(ServerKeys.REBALANCE_INTERVAL)) {
            return List.of();
        }
        var moves =
                Phrase.of(
                        image.capabilities().placement().rebalancesContainers()
                                ? "settings.risk.movesContainers"
                                : "settings.risk.movesMachines");
        int minutes = number(ServerKeys.REBALANCE_INTERVAL);
        return List.of(
                minutes > 0
                        ? new Remark(
                                Tone.CAUTION,
                                Phrase.of(
                                        "settings.risk.rebalances",
                                        minutes,
                                        number(ServerKeys.REBALANCE_BATCH)),
                                moves)
                        : new Remark(
                                Tone.NEUTRAL, Phrase.of("settings.risk.rebalancesNot"), moves));
    }

    /// Returns a caution if trust tokens do not expire.
    public List<Remark> tokens() {
        var key = ServerKeys.TRUST_TOKEN_EXPIRY;
        return caution(new SettingChange("", key, "", value(key))).toList();
    }

    private boolean isCluster() {
        return image.server().environment().serverClustered();
    }

    private boolean changesRoles() {
        return touches(ServerKeys.MAX_VOTERS) || touches(ServerKeys.MAX_STANDBY);
    }

    private boolean touches(String keyOrPrefix) {
        return changes.stream().anyMatch(change -> change.key().startsWith(keyOrPrefix));
    }

    private String value(String key) {
        return changes.stream()
                .filter(change -> change.key().equals(key))
                .map(SettingChange::after)
                .findFirst()
                .orElseGet(() -> ServerKeys.valueIn(image, key));
    }

    private int number(String key) {
        var value = value(key);
        return value.matches("[-+]?\\d{1,18}")
                ? Math.clamp(Long.parseLong(value), Integer.MIN_VALUE, Integer.MAX_VALUE)
                : Integer.parseInt(ServerKeys.defaultOf(key));
    }

    static Remark remark(Tone tone, String name, Object... arguments) {
        return new Remark(
                tone,
                Phrase.of("settings.risk." + name, arguments),
                Phrase.of("settings.risk." + name + ".detail", arguments));
    }
}
