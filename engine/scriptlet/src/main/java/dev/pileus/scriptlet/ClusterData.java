package dev.pileus.scriptlet;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Instance;
import dev.pileus.api.MemberState;
import dev.pileus.api.Project;
import java.util.List;

/// The cluster data that a placement scriptlet can query. An empty filter matches everything. An
/// `ApiException` from any method fails the scriptlet with the exception's text.
public interface ClusterData {
    /// Returns the member that runs the scriptlet, which it may inspect beside the candidates.
    String executingMember();

    /// Returns a member's hardware resources, as a record or a JSON tree in the form of `GET
    /// /1.0/resources`.
    Object resources(String member);

    MemberState state(String member);

    List<Instance> instances(String project, String location);

    /// Counts instances; with `pending`, also those that are being created.
    int instanceCount(String project, String location, boolean pending);

    /// Returns the members that are eligible for placement in a cluster group, or in the whole
    /// cluster if `group` is empty.
    List<ClusterMember> members(String group);

    Project project(String name);
}
