/// Provides the workflow, the dialog and the form builder that all wizards share. Start with
/// [WizardWorkflow], or with [FormWorkflow] for a single page, and then read [Form], which builds a
/// page.
@NullMarked
package dev.pileus.desktop.wizards;

import org.jspecify.annotations.NullMarked;
