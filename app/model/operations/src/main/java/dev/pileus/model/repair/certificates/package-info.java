/// Holds the request that replaces the cluster certificate, for the window and for plan files.
/// [ClusterCertificateRequest] is its only class.
@NullMarked
package dev.pileus.model.repair.certificates;

import org.jspecify.annotations.NullMarked;
