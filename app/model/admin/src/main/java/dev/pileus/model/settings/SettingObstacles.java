package dev.pileus.model.settings;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.server.LocalKeys;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.settings.placement.ScriptletProblem;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the reasons why keys cannot be changed.
final class SettingObstacles {

    private SettingObstacles() {}

    static List<Remark> of(ClusterImage image, List<SettingChange> changes) {
        if (!image.isRead()) {
            return List.of(Remark.danger("settings.obstacle.unread"));
        }
        var quorum = Quorum.of(image);
        if (quorum.state() == Quorum.State.LOST) {
            return List.of(Remark.danger("plan.quorum.lost", quorum.online(), quorum.voters()));
        }
        var seen = new HashSet<List<String>>();
        var repeated =
                changes.stream()
                        .filter(change -> !seen.add(List.of(change.member(), change.key())))
                        .map(change -> obstacle(change, Phrase.of("settings.obstacle.twice")));
        return Stream.concat(
                        repeated, changes.stream().flatMap(change -> of(image, change).stream()))
                .distinct()
                .toList();
    }

    private static Optional<Remark> of(ClusterImage image, SettingChange change) {
        var config = image.server().config();
        // Detects a concurrent change of the key only if its current value is cached: that holds
        // for cluster-wide keys, and for the member-specific keys of the member that the console is
        // connected to.
        boolean known =
                change.member().isEmpty()
                        || change.member().equals(image.server().environment().serverName());
        return SettingValues.problem(change.key(), change.after())
                .or(() -> unavailable(image, change))
                .or(() -> scriptletProblem(image, change))
                .map(why -> obstacle(change, why))
                .or(() ->
                        known && change.conflictsWith(config)
                                ? Optional.of(conflict(change, config))
                                : Optional.empty());
    }

    private static Optional<Phrase> scriptletProblem(ClusterImage image, SettingChange change) {
        return change.key().equals(ServerKeys.SCRIPTLET)
                ? ScriptletProblem.of(image.capabilities(), change.after())
                        .map(ScriptletProblem::text)
                : Optional.empty();
    }

    private static Optional<Phrase> unavailable(ClusterImage image, SettingChange change) {
        var key = change.key();
        boolean clustered = image.server().environment().serverClustered();
        if (!image.capabilities().hasSetting(key) && !change.after().isEmpty()) {
            return Optional.of(Phrase.of("settings.obstacle.lacking"));
        }
        if (clustered && key.equals(ServerKeys.CLUSTER_ADDRESS)) {
            return Optional.of(Phrase.of("settings.obstacle.clusterAddress"));
        }
        if (change.member().isEmpty()) {
            return when(clustered && LocalKeys.contains(key), Phrase.of("settings.obstacle.local"));
        }
        if (ServerKeys.isGlobal(key)) {
            return Optional.of(Phrase.of("settings.obstacle.global"));
        }
        var member = image.member(change.member());
        return member.isEmpty()
                ? Optional.of(Phrase.of("settings.obstacle.noMember", change.member()))
                : when(member.get().isSilent(), Phrase.of("settings.silent", change.member()));
    }

    private static Optional<Phrase> when(boolean applies, Phrase why) {
        return applies ? Optional.of(why) : Optional.empty();
    }

    private static Remark obstacle(SettingChange change, Phrase why) {
        return new Remark(Tone.DANGER, Phrase.of("settings.obstacle.key", change.key()), why);
    }

    static Remark conflict(SettingChange change, Map<String, String> config) {
        return new Remark(
                Tone.DANGER,
                Phrase.of("settings.conflict", change.key()),
                Phrase.of(
                        "settings.conflict.detail",
                        SecretValues.shown(change.key(), config.getOrDefault(change.key(), ""))));
    }
}
