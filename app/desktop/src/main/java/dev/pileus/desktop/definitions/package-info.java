/// Offers the actions, forms and inspector tabs of storage pools, volumes, networks, images,
/// profiles and projects. Start with [DefinitionActions], and with [DefinitionWorkflow], the wizard
/// for a pool or network. The subpackage `images` holds the form field for an image, and `warnings`
/// the actions on the servers' warnings.
@NullMarked
package dev.pileus.desktop.definitions;

import org.jspecify.annotations.NullMarked;
