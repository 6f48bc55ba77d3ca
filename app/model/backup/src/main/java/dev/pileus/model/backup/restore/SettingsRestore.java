package dev.pileus.model.backup.restore;

import dev.pileus.client.ServerApi;
import dev.pileus.model.backup.store.BackupOmission;
import dev.pileus.model.backup.store.SavedSettings;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The settings, trusted clients and images of a backup, and those that a target has now. Plans
/// steps that add to the target, and replace none of its values.
///
/// @param present its images are all that the target has; its `members` are empty
/// @param keys tells which server keys the target knows
record SettingsRestore(
        StoredBackup backup,
        SavedSettings saved,
        SavedSettings present,
        KeyTranslation keys,
        Instant now) {

    private static final Footprint FOOTPRINT = Footprint.of(Right.ADMINISTER, new Entity.Console());

    /// Reads a backup's settings and the target's; blocks.
    ///
    /// @throws dev.pileus.model.change.StepPlan.FailedException if those of the backup are damaged
    static SettingsRestore read(
            StoredBackup backup, ServerApi server, ClusterImage image, Instant now) {
        if (!SavedSettings.isIn(backup) || !Planner.refusals(FOOTPRINT, image).isEmpty()) {
            var none = SavedSettings.NONE;
            return new SettingsRestore(backup, none, none, KeyTranslation.NONE, now);
        }
        var saved = SavedSettings.read(backup);
        var local = new TreeMap<String, Map<String, String>>();
        if (image.members().isEmpty()) {
            local.put("", image.server().config());
        }
        image.members().stream()
                .filter(one -> !one.isSilent())
                .forEach(one ->
                        local.put(one.name(), server.server().get(one.name()).value().config()));
        var clients = server.certificates().list();
        var images = server.images().listByProject();
        return new SettingsRestore(
                backup,
                saved,
                new SavedSettings(
                        SavedSettings.VERSION,
                        image.server().config(),
                        local,
                        List.of(),
                        clients,
                        images),
                KeyTranslation.read(server, image),
                now);
    }

    /// Adds the steps, or the reason why there can be none.
    ///
    /// @param planned the definitions that the target will have
    void addSteps(
            RestoreScope scope,
            TargetSurvey target,
            RestoreMapping mapping,
            ClusterDefinitions planned,
            RestoreDraft draft) {
        if (!SavedSettings.isIn(backup)) {
            draft.add(Remark.danger("backupsettings.absent", backup.id()));
            return;
        }
        draft.touch(FOOTPRINT);
        scope.manifest().omissions().stream()
                .filter(one -> one.reason() == BackupOmission.Reason.SETTINGS_HIDDEN)
                .findFirst()
                .ifPresent(_ ->
                        draft.omit(
                                SavedSettings.FILE, Phrase.of("backupsettings.settings_hidden")));
        var members = new MemberSettingSteps(saved, target.image(), mapping.members(), draft);
        members.add();
        new ServerKeySteps(this, target, mapping, draft).add(members.predecessors());
        new ImageSteps(this, planned, draft).add();
        new ClientSteps(this, scope.saved().projects(), target, draft).add();
    }
}
