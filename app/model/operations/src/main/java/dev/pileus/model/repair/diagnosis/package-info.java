/// Finds out why members are down, also while the cluster cannot be read. Start with
/// [DiagnosisService], which returns a [ClusterDiagnosis].
@NullMarked
package dev.pileus.model.repair.diagnosis;

import org.jspecify.annotations.NullMarked;
