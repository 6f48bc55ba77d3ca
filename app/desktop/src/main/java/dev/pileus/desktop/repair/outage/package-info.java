/// Shows why members are down, also while the cluster cannot be read, and offers the ways out.
/// Start with [OutageWiring] and [DiagnosisDialog].
@NullMarked
package dev.pileus.desktop.repair.outage;

import org.jspecify.annotations.NullMarked;
