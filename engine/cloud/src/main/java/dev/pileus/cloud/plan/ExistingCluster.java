package dev.pileus.cloud.plan;

import dev.pileus.cloud.CephServices;
import dev.pileus.cloud.DaemonSetup;

/// The cluster to which servers are added.
public record ExistingCluster(DaemonSetup daemon, CephServices services) {}
