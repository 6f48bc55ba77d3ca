/// Tells which keys a server has and what a change of them risks, and plans that change. Start with
/// [SettingCatalog], [SettingsRequest] and [SettingsPlan]. The subpackages cover the trusted
/// clients (`access`), the cluster certificate (`certificates`) and the placement scriptlet
/// (`placement`).
@NullMarked
package dev.pileus.model.settings;

import org.jspecify.annotations.NullMarked;
