/// Holds the requests that replace certificates, for the window and for plan files.
/// [ClusterCertificateRequest] replaces the one that all members present, and
/// [MemberCertificateRequest] the one with which a member logs in to the others.
@NullMarked
package dev.pileus.model.repair.certificates;

import org.jspecify.annotations.NullMarked;
