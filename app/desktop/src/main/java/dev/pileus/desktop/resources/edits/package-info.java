/// Edits the configuration of what has no form, such as a member or an image, as YAML. Start with
/// [ConfigTabs], which adds the tab to the inspector, and [ConfigEditor].
@NullMarked
package dev.pileus.desktop.resources.edits;

import org.jspecify.annotations.NullMarked;
