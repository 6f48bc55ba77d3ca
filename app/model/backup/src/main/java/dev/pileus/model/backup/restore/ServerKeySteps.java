package dev.pileus.model.backup.restore;

import dev.pileus.client.SettingRules;
import dev.pileus.model.backup.restore.RestoreDraft.Phase;
import dev.pileus.model.backup.store.SavedSettings;
import dev.pileus.model.change.StepPlan.Step;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.settings.SecretValues;
import dev.pileus.model.settings.ServerKeys;
import dev.pileus.model.settings.SettingChange;
import dev.pileus.model.settings.SettingsPlan;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Plans the server keys of a restore, and names those that it leaves out. Shows no value.
record ServerKeySteps(
        SettingsRestore settings, TargetSurvey target, RestoreMapping mapping, RestoreDraft draft) {
    /// Why a key is left out.
    private enum Left {
        ADDRESSES,
        ACCESS,
        MASKED,
        UNKNOWN,
        STANDALONE,
        VOLUME,
        KEPT
    }

    /// Returns whether a key is state that a server or console keeps, and no setting.
    static boolean isMark(String key) {
        return key.startsWith("volatile.") || key.startsWith("user.pileus.");
    }

    /// Adds a step for each section of keys, so that a refused value fails no unrelated key.
    ///
    /// @param predecessors see [MemberSettingSteps#predecessors]
    void add(Map<String, String> predecessors) {
        var saved = settings.saved();
        var all = changes("", saved.config());
        predecessors.forEach((member, old) ->
                all.addAll(changes(member, saved.memberConfig().getOrDefault(old, Map.of()))));
        var left = new TreeMap<Left, List<String>>();
        var sections = new TreeMap<String, List<SettingChange>>();
        for (var change : all) {
            var why = whyLeft(change);
            var obstacles = plan(List.of(change)).obstacles();
            if (why.isPresent()) {
                left.computeIfAbsent(why.get(), _ -> new ArrayList<>()).add(change.key());
            } else if (!obstacles.isEmpty()) {
                draft.omit(change.key(), obstacles.getFirst().sentences());
            } else {
                var section = change.member() + "/" + change.key().replaceFirst("\\..*", "");
                sections.computeIfAbsent(section, _ -> new ArrayList<>()).add(change);
                warnOfMemberNames(change);
            }
        }
        left.forEach((why, keys) ->
                draft.add(
                        Remark.caution(
                                "backupsettings.left." + why.name().toLowerCase(Locale.ROOT),
                                String.join(", ", keys.stream().distinct().sorted().toList()))));
        sections.values().forEach(this::addStep);
    }

    private List<SettingChange> changes(String member, Map<String, String> wanted) {
        var present = settings.present();
        var config = present.memberConfig().getOrDefault(member, present.config());
        var changes = new ArrayList<SettingChange>();
        new TreeMap<>(wanted)
                .forEach((key, value) -> {
                    var change =
                            new SettingChange(
                                    member, key, config.getOrDefault(key, ""), mapped(key, value));
                    if (!isMark(key) && !value.isEmpty() && !change.isMadeIn(config)) {
                        changes.add(change);
                    }
                });
        return changes;
    }

    private String mapped(String key, String value) {
        var pool = value.replaceFirst("/.*", "");
        return SavedSettings.namesVolume(key)
                ? mapping.pools().getOrDefault(pool, pool) + value.substring(pool.length())
                : value;
    }

    private Optional<Left> whyLeft(SettingChange change) {
        var key = change.key();
        if (SavedSettings.isOfSite(key)) {
            return Optional.of(Left.ADDRESSES);
        }
        if (SavedSettings.decidesAccess(key)) {
            return Optional.of(Left.ACCESS);
        }
        if (SecretValues.isSecret(key) && change.after().equals("true")) {
            return Optional.of(Left.MASKED);
        }
        if (!isKnown(change)) {
            return Optional.of(Left.UNKNOWN);
        }
        if (!change.before().isEmpty()) {
            return Optional.of(Left.KEPT);
        }
        if (key.equals(ServerKeys.OFFLINE_THRESHOLD)
                && !target.image().cluster().enabled()
                && target.image().capabilities().cluster().needsClusterForOfflineThreshold()) {
            return Optional.of(Left.STANDALONE);
        }
        return Optional.of(Left.VOLUME)
                .filter(_ -> SavedSettings.namesVolume(key) && !hasVolume(change));
    }

    /// A server that lists no keys gets those of its own product, and those that all have.
    private boolean isKnown(SettingChange change) {
        var keys = settings.keys();
        var one = Map.of(change.key(), change.after());
        return target.image().capabilities().hasSetting(change.key())
                && (keys.known().containsKey("server")
                        ? keys.dropped("server", one).isEmpty()
                        : target.keys().equals(KeyTranslation.NONE)
                                || change.key().equals(ServerKeys.SCRIPTLET)
                                || SettingRules.check(one).isEmpty());
    }

    private boolean hasVolume(SettingChange change) {
        return target.volumes().stream()
                .filter(one -> one.project().equals("default"))
                .filter(one -> List.of("", "none", change.member()).contains(one.location()))
                .anyMatch(one -> change.after().equals(one.pool() + "/" + one.name()));
    }

    private void warnOfMemberNames(SettingChange change) {
        var renamed =
                mapping.members().entrySet().stream()
                        .filter(one -> !one.getKey().equals(one.getValue()))
                        .map(Map.Entry::getKey)
                        .filter(old -> change.after().contains(old))
                        .sorted()
                        .toList();
        if (change.key().equals(ServerKeys.SCRIPTLET) && !renamed.isEmpty()) {
            draft.add(Remark.caution("backupsettings.scriptlet", RestoreDraft.some(renamed)));
        }
    }

    private void addStep(List<SettingChange> section) {
        var plan = plan(section);
        plan.cautions()
                .forEach(one -> draft.add(new Remark(Tone.CAUTION, one.headline(), one.detail())));
        var member = section.getFirst().member();
        draft.add(
                Phase.SETTINGS,
                new Step(
                        member.isEmpty() ? "/1.0" : member,
                        Phrase.of("backupsettings.step.server"),
                        Phrase.verbatim(plan.steps().getFirst().subject()),
                        "",
                        plan.steps().getFirst().task()));
    }

    private SettingsPlan plan(List<SettingChange> changes) {
        var image = target.image();
        return SettingsPlan.of(image, changes, new StockCommands(image.server().product(), ""));
    }
}
