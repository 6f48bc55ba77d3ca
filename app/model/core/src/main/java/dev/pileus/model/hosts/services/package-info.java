/// Asks the services that run beside the daemon, such as Ceph and OVN, whether they can spare a
/// member's host. Start with [HostService], which each of them implements, and [HostInquiry], which
/// is one round of questions.
@NullMarked
package dev.pileus.model.hosts.services;

import org.jspecify.annotations.NullMarked;
