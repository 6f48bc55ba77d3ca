/// The framework that all wizards share: workflow, dialog and form builder.
@NullMarked
package dev.pileus.desktop.wizards;

import org.jspecify.annotations.NullMarked;
