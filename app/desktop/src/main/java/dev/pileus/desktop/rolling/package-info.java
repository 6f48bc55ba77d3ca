/// Starts a rolling maintenance with a wizard, shows and controls its run, and edits the access to
/// the members' hosts. Start with [RollingWiring], and then read [RollingWorkflow] for the wizard
/// and [RollingSession] for the run.
@NullMarked
package dev.pileus.desktop.rolling;

import org.jspecify.annotations.NullMarked;
