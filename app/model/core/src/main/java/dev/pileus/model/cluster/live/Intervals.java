package dev.pileus.model.cluster.live;

import java.time.Duration;

/// The polling intervals and timeouts with which [LiveCluster] keeps the cluster's state current.
///
/// @param members interval for the member list; no event reports that a member went offline or came
///   back
/// @param load interval for each member's load
/// @param instances minimum interval for the full instance list, which also makes up for missed
///   events
/// @param rest interval for all other parts, such as server, groups, operations, warnings and
///   certificates
/// @param gap the minimum time between two reads of one part, however many events arrive
/// @param loadTimeout the timeout for reading one member's load or one instance's state
/// @param finished how long a finished operation stays visible
/// @param headStart how long only the members are read at first, unless [LiveCluster#readRest] ends
///   it: reading thousands of instances would delay drawing the members
public record Intervals(
        Duration members,
        Duration load,
        Duration instances,
        Duration rest,
        Duration gap,
        Duration loadTimeout,
        Duration finished,
        Duration headStart) {
    /// Returns the default polling intervals. With these, instances and all other collections are
    /// read from the start, without waiting for the members to be displayed.
    public static Intervals standard() {
        return new Intervals(
                Duration.ofMillis(2500),
                Duration.ofSeconds(5),
                Duration.ofSeconds(10),
                Duration.ofSeconds(20),
                Duration.ofMillis(400),
                Duration.ofSeconds(3),
                Duration.ofSeconds(30),
                Duration.ZERO);
    }

    public Intervals withHeadStart(Duration wanted) {
        return new Intervals(members, load, instances, rest, gap, loadTimeout, finished, wanted);
    }
}
