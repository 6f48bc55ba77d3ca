package dev.pileus.model.request;

import dev.pileus.model.cluster.Entity;

/// A change that the user requests. It holds only names and values, so it can be planned again
/// whenever the cluster's state changes.
public sealed interface ChangeRequest extends Plannable
        permits AccessRequest,
                ArchiveRequest,
                ClusterRequest,
                ConfigChange,
                DefinitionChange,
                GroupRequest,
                ImageChange,
                InstanceRequest,
                MemberRequest,
                ScheduleRequest,
                SettingsRequest,
                VolumeRequest,
                WarningRequest {
    @Override
    Entity subject();
}
